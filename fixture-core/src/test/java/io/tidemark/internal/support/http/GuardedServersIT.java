package io.tidemark.internal.support.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.ClusterPage;
import io.tidemark.security.Security;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** The HTTP servers of a cluster. {@code StandaloneIT} has those of the program and of the schema registry. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GuardedServersIT {
    private static final String LOGIN = "grant_type=client_credentials&client_id=shop&client_secret=shop-secret";

    private Cluster cluster;
    private URI token;

    @BeforeAll
    void start() {
        cluster = Cluster.builder()
                .security(Security.OAUTHBEARER_SIGNED)
                .user("shop")
                .service(ClusterPage.spec())
                .start();
        token = URI.create(String.valueOf(cluster.clientConfig().get("sasl.oauthbearer.token.endpoint.url")));
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void allRefuseForeignWebPagesAndServeContainers() throws IOException {
        URI page = cluster.services().find(ClusterPage.class).orElseThrow().address();
        for (URI address : List.of(cluster.metrics().serve(), page, token, token.resolve("/keys"))) {
            String body = address.equals(token) ? LOGIN : "";

            assertThat(send(address, "Host: host.docker.internal:1", body)).startsWith("HTTP/1.1 200");
            assertThat(send(address, "Host: evil.example", body))
                    .startsWith("HTTP/1.1 403")
                    .contains("Host is [evil.example]");
            assertThat(send(address, "Host: localhost\r\nOrigin: https://evil.example", body))
                    .startsWith("HTTP/1.1 403")
                    .contains("Origin is [https://evil.example]");
        }
    }

    @Test
    void tokenEndpointAnswersABrokenOrHugeForm() throws IOException {
        assertThat(send(token, "Host: localhost", LOGIN + "&scope=100%"))
                .startsWith("HTTP/1.1 400")
                .contains("\"error\":\"invalid_request\"", "write it as %25");
        assertThat(send(token, "Host: localhost", LOGIN + "&scope=" + "a".repeat(1 << 20)))
                .startsWith("HTTP/1.1 413")
                .contains("more than 65536 bytes");
    }

    /** Uses a socket, because the JDK's clients do not let a caller set the header Host. */
    private static String send(URI address, String headers, String body) throws IOException {
        try (Socket socket = new Socket(address.getHost(), address.getPort())) {
            socket.setSoTimeout(60_000);
            String request = (body.isEmpty() ? "GET " : "POST ") + address.getPath() + " HTTP/1.1\r\n" + headers
                    + "\r\nConnection: close\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
