package io.tidemark.chaos.internal.replay;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.chaos.exactlyonce.TestedApplication;
import io.tidemark.chaos.internal.frameworks.TestReplays;
import io.tidemark.chaos.internal.replay.request.ReplayRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** A report names a line of the application only if the thread at that line has sent the request. */
@Isolated
@Tag("long")
@Timeout(600)
class SendersLineIT {
    private static final String FAULT = "tidemark.replay.fault";

    private final ExecutorService stubThreads = Executors.newCachedThreadPool();
    private final Semaphore lookUps = new Semaphore(0);
    private final Semaphore mails = new Semaphore(0);
    private HttpServer stub;

    /** The stub answers a look-up only when the mail has come. */
    @BeforeEach
    void startStub() throws IOException {
        System.setProperty(FAULT, "crash after POST");
        stub = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        stub.setExecutor(stubThreads);
        stub.createContext("/", call -> {
            try (call) {
                if (call.getRequestMethod().equals("GET")) {
                    mails.drainPermits();
                    lookUps.release();
                    var _ = mails.tryAcquire(30, TimeUnit.SECONDS);
                } else {
                    mails.release();
                }
                call.sendResponseHeaders(200, -1);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        stub.start();
    }

    @AfterEach
    void stopStub() {
        System.clearProperty(FAULT);
        stub.stop(0);
        stubThreads.shutdownNow();
    }

    @Test
    void theLineOfTheSenderIsNamed() throws Exception {
        assertThat(linesOf(false)).anyMatch(line -> line.contains("Mailer.mail"));
    }

    @Test
    void theLineOfAThreadThatWaitsForAnotherRequestIsNot() throws Exception {
        assertThat(linesOf(true)).isEmpty();
    }

    private List<String> linesOf(boolean hasBystander) throws Exception {
        try (Cluster cluster = Cluster.builder()
                        .brokers(1)
                        .topic("orders", topic -> topic.partitions(1))
                        .start();
                TestRecording recording = new TestReplays()
                        .record(new ReplayRequest(
                                "mails",
                                this,
                                List.of(cluster),
                                Optional.empty(),
                                Map.of(),
                                List.of(),
                                Duration.ofSeconds(6)));
                TestedApplication application = TestedApplication.on(cluster)) {
            application.startPipeline(instance -> {
                InetSocketAddress address = instance.addressOf(
                        "stub",
                        stub.getAddress().getHostString(),
                        stub.getAddress().getPort());
                URI uri = URI.create("http://" + address.getHostString() + ":" + address.getPort() + "/mails");
                return Pipeline.of(() -> new Mailer(instance.bootstrapServers(), uri, hasBystander));
            });
            cluster.clients()
                    .producer(String.class, String.class)
                    .send(new ProducerRecord<>("orders", "order-1"))
                    .get();
            cluster.group("mailer").awaitCommitted("orders", 0, 1, Duration.ofSeconds(60));
            var repeats = recording.result().runs().get(0).violations();
            assertThat(repeats).isNotEmpty();
            return repeats.stream()
                    .flatMap(repeat -> repeat.cause().code().stream())
                    .toList();
        }
    }

    /** Posts a mail for each order. Beside a bystander, which waits for a look-up meanwhile, it does so asynchronously. */
    private final class Mailer implements AutoCloseable {
        private final HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        private final ExecutorService threads = Executors.newCachedThreadPool();
        private final URI uri;
        private final boolean hasBystander;
        private volatile boolean isClosed;

        Mailer(String servers, URI uri, boolean hasBystander) {
            this.uri = uri;
            this.hasBystander = hasBystander;
            Future<?> _ = threads.submit(() -> consume(servers));
        }

        private Void consume(String servers) throws Exception {
            Map<String, Object> config = Map.of(
                    "bootstrap.servers",
                    servers,
                    "group.id",
                    "mailer",
                    "auto.offset.reset",
                    "earliest",
                    "enable.auto.commit",
                    false);
            try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
                consumer.subscribe(List.of("orders"));
                while (!isClosed) {
                    if (!consumer.poll(Duration.ofMillis(100)).isEmpty()) {
                        mail();
                        consumer.commitSync();
                    }
                }
            }
            return null;
        }

        private void mail() throws Exception {
            HttpRequest post = HttpRequest.newBuilder(uri)
                    .POST(HttpRequest.BodyPublishers.ofString("hello"))
                    .build();
            if (hasBystander) {
                lookUps.drainPermits();
                Future<?> lookUp = threads.submit(
                        () -> client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.discarding()));
                lookUps.acquire();
                client.sendAsync(post, BodyHandlers.discarding()).get();
                lookUp.get();
            } else {
                client.send(post, BodyHandlers.discarding());
            }
        }

        @Override
        public void close() throws InterruptedException {
            isClosed = true;
            threads.shutdown();
            if (!threads.awaitTermination(2, TimeUnit.SECONDS)) {
                threads.shutdownNow();
            }
        }
    }
}
