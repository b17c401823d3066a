package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.tidemark.Cluster;
import io.tidemark.chaos.Conclusion;
import io.tidemark.requests.ClientFault;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class BypassIT {
    /** Its threads belong to the test, like those of a client in a static field. */
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final HttpServer bank = server(Runnable::run);
    private final Cluster cluster = Cluster.builder()
            .config("group.min.session.timeout.ms", "500")
            .topic("orders")
            .topic("bills")
            .start();

    @AfterEach
    void close() {
        cluster.close();
        bank.stop(0);
    }

    @Test
    void asksAboutAServiceThatIsCalledDirectly() throws Exception {
        ExactlyOnceVerdict verdict = StrictRun.of(test(instance -> billing(instance, () -> call(bank))));

        assertThat(verdict.conclusion()).isEqualTo(Conclusion.SHOWN_NOTHING);
        assertThat(verdict.questions()).singleElement().satisfies(open -> {
            assertThat(open.difference()).startsWith("connections past the proxy to ");
            assertThat(open.seen()).contains("localhost:" + bank.getAddress().getPort());
        });
    }

    @Test
    void seesAnAsynchronousClientOfTheInstance() throws Exception {
        HttpRequest charge = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + bank.getAddress().getPort()))
                .build();
        ExactlyOnce test = test(instance -> Pipeline.of(() -> {
            HttpClient own = HttpClient.newHttpClient();
            Pipeline billing = billing(
                    instance,
                    () -> own.sendAsync(charge, HttpResponse.BodyHandlers.discarding())
                            .join());
            billing.start();
            return billing::stop;
        }));

        assertThat(StrictRun.of(test).questions()).singleElement().asString().contains("(thread HttpClient-");
    }

    @Test
    void asksNothingAboutTheStartTheTestOrAnswersToCallers() throws Exception {
        AtomicReference<HttpServer> own = new AtomicReference<>();
        ExactlyOnce test = test(instance -> Pipeline.of(() -> {
            CompletableFuture.runAsync(() -> call(bank), task -> new Thread(task).start())
                    .join();
            ExecutorService answering = Executors.newSingleThreadExecutor();
            // Its thread starts here, and so belongs to the instance.
            answering.execute(() -> {});
            HttpServer server = server(answering);
            own.set(server);
            Pipeline billing = billing(instance, () -> {});
            billing.start();
            return () -> {
                billing.stop();
                server.stop(0);
                answering.shutdown();
            };
        }));

        test.during(run -> List.of(own.get(), bank).forEach(this::call)).verify();
    }

    private ExactlyOnce test(Pipeline.Factory factory) {
        return ExactlyOnce.on(cluster)
                .from("orders")
                .to("bills")
                .group("billing")
                .atLeastOnce()
                .records(20)
                .only(ClientFault.KILL)
                .kills(2)
                .pipeline(1, factory);
    }

    private static Pipeline billing(Pipeline.Instance instance, Runnable forEachOrder) {
        return new Application(instance, started -> {
            var consumer = started.consumer(Map.of());
            var producer = started.producer(Map.of());
            while (!started.isOver()) {
                for (var order : started.poll(consumer)) {
                    forEachOrder.run();
                    producer.send(started.processed(order)).get();
                }
                consumer.commitSync();
            }
        });
    }

    private void call(HttpServer server) {
        try {
            client.send(
                    HttpRequest.newBuilder(URI.create(
                                    "http://127.0.0.1:" + server.getAddress().getPort()))
                            .build(),
                    HttpResponse.BodyHandlers.discarding());
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static HttpServer server(Executor executor) {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
            server.createContext("/", exchange -> {
                exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(200, -1);
                exchange.close();
            });
            server.setExecutor(executor);
            server.start();
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
