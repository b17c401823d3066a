package io.tidemark.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class SecuredRegistryIT {
    @Test
    void clientLogsInOverTlsWithThePrintedSettings(@TempDir Path folder) throws Exception {
        try (StandaloneProcess program =
                StandaloneProcess.start(folder, "--schema-registry", "0", "--schema-registry-security", "PLAIN_TLS")) {
            program.awaitBootstrapServers();
            Map<String, String> printed = program.printed();
            String authority = printed.get("schema.registry.ssl.truststore.certificates");
            HttpClient http = HttpClient.newBuilder()
                    .sslContext(trusting(authority.replace("\\n", "\n")))
                    .build();
            HttpRequest.Builder request =
                    HttpRequest.newBuilder(URI.create(printed.get("schema.registry.url") + "/subjects"));

            assertThat(http.send(request.build(), BodyHandlers.ofString()).statusCode())
                    .isEqualTo(401);

            byte[] login = printed.get("basic.auth.user.info").getBytes(StandardCharsets.UTF_8);
            request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
            assertThat(http.send(request.build(), BodyHandlers.ofString()).body())
                    .isEqualTo("[]");
        }
    }

    private static SSLContext trusting(String pem) throws Exception {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setCertificateEntry(
                "authority",
                CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII))));
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
