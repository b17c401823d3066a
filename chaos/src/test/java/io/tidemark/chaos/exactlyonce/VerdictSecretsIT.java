package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.tidemark.requests.ClientFault;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/** An application logs its secrets without their names, each before it uses it. No file of the verdict may have one. */
@Tag("slow")
@Timeout(300)
class VerdictSecretsIT extends Bookshop {
    private final String ofInput = secret();
    private final String ofHeader = secret();
    private final String ofPath = secret();

    private static String secret() {
        return "MadeUp7x" + UUID.randomUUID().toString().replace("-", "");
    }

    @Test
    void noFileHasAValueThatWasASecretSomewhere() throws Exception {
        HttpServer chat = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        chat.createContext("/", exchange -> {
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(204, -1);
            }
        });
        chat.start();
        Path page;
        try {
            page = test.inputExample("{\"id\": \"o-${n}\", \"barCode\": \"4006381333931\", \"headers\": [{\"value\": \""
                            + ofInput
                            + "\", \"name\": \"X-Api-Key\"}, {\"value\": \"MadeUp\", \"name\": \"pin\"},"
                            + " {\"value\": \"german\", \"name\": \"language\"}]}")
                    .only(ClientFault.KILL)
                    .pipeline(
                            1,
                            instance -> new Application(
                                    instance,
                                    started ->
                                            announce(started, chat.getAddress().getPort())))
                    .verdict()
                    .page()
                    .orElseThrow();
        } finally {
            chat.stop(0);
        }

        assertThat(page)
                .content()
                .contains(
                        "path = /hooks/hidden",
                        "body.barCode = 4006381333931",
                        "body.headers[].value = hidden, hidden, german");
        Path logs = page.resolveSibling(page.getFileName().toString().replace(".html", "-logs"));
        assertThat(page).content().doesNotContain("MadeUp");
        try (Stream<Path> files = Files.list(logs)) {
            assertThat(files).allSatisfy(file -> assertThat(file).content().doesNotContain("MadeUp"));
        }
        assertThat(logs.resolve("00-before-the-trials.log")).content().contains("Using hidden, hidden and hidden");
    }

    private void announce(Application.Life started, int port) throws Exception {
        LoggerFactory.getLogger(VerdictSecretsIT.class).warn("Using {}, {} and {}", ofInput, ofHeader, ofPath);
        URI hook = URI.create("http://127.0.0.1:"
                + started.instance().addressOf("chat", "127.0.0.1", port).getPort() + "/hooks/" + ofPath);
        HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        var consumer = started.consumer(Map.of("session.timeout.ms", "60000"));
        while (!started.isOver()) {
            ConsumerRecords<String, String> orders = started.poll(consumer);
            for (ConsumerRecord<String, String> order : orders) {
                client.send(
                        HttpRequest.newBuilder(hook)
                                .header("Authorization", "Bearer " + ofHeader)
                                .POST(HttpRequest.BodyPublishers.ofString(order.value()))
                                .build(),
                        HttpResponse.BodyHandlers.discarding());
            }
            if (!orders.isEmpty()) {
                consumer.commitSync();
            }
        }
    }
}
