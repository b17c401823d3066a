package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.chaos.internal.engine.sockets.CountingServer;
import io.tidemark.chaos.internal.frameworks.TestReplays;
import io.tidemark.chaos.internal.replay.TestRecording;
import io.tidemark.chaos.internal.replay.report.TestResult;
import io.tidemark.chaos.internal.replay.request.ReplayRequest;
import io.tidemark.chaos.internal.replay.request.ReplayRequest.Demands;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** A replay cannot undo what the application writes past the proxy, so it must not repeat that. */
@Isolated
@Timeout(120)
class ReplayPastProxyIT {
    private static final String LAST_START = "it does not start a third time";

    private final CountingServer bank = new CountingServer();
    private final AtomicInteger starts = new AtomicInteger();
    private final Cluster cluster = Cluster.builder()
            .brokers(1)
            .config("group.min.session.timeout.ms", "500")
            .topic("orders", topic -> topic.partitions(1))
            .topic("bills")
            .start();

    private int lastStart = 3;
    private Optional<Demands> demands = Optional.empty();
    private Runnable atStart = () -> {};
    private Runnable inTest = () -> {};
    private Consumer<Pipeline.Instance> routes = instance -> {};

    private interface Work {
        void run() throws Exception;
    }

    /** A test whose method runs meanwhile, and whose application has a route to the bank. */
    private final class OtherTest implements AutoCloseable {
        private final ExecutorService pool = Executors.newSingleThreadExecutor();
        private final Cluster own = Cluster.builder().brokers(1).start();
        private final TestRecording recording = new TestReplays()
                .record(new ReplayRequest(
                        "other", this, List.of(own), Optional.empty(), Map.of(), List.of(), Duration.ofSeconds(6)));
        private final TestedApplication application = TestedApplication.on(own);
        private boolean hasEnded;

        OtherTest() {
            CompletableFuture.runAsync(() -> {}, pool).join();
            application.startPipeline(instance -> Pipeline.of(() -> {
                instance.addressOf("bank", "localhost", bank.address().getPort());
                return () -> {};
            }));
        }

        void callBankFromPool() {
            CompletableFuture.runAsync(() -> bank.call(), pool).join();
        }

        synchronized void end() {
            if (!hasEnded) {
                hasEnded = true;
                application.close();
                recording.close();
            }
        }

        @Override
        public void close() {
            end();
            pool.shutdownNow();
            own.close();
        }
    }

    @AfterEach
    void close() throws IOException {
        bank.close();
        cluster.close();
    }

    @Test
    void refusesBeforehandWhatTheTestHasShown() throws Exception {
        assertThat(replay(bank::call).obstacle())
                .contains("nothing could undo", "localhost:" + bank.address().getPort());
        assertThat(bank.requests()).isEqualTo(1);
    }

    @Test
    void refusesBeforehandWhatASharedPoolHasSent() throws Exception {
        ExecutorService shared = Executors.newSingleThreadExecutor();
        try {
            shared.submit(() -> {}).get();

            assertThat(replay(() -> shared.submit(() -> bank.call()).get()).obstacle())
                    .contains("nothing could undo");
            assertThat(bank.requests()).isEqualTo(1);
        } finally {
            shared.shutdownNow();
        }
    }

    @Test
    void endsAtOnceAndFailsIfOnlyAReplayShowsIt() throws Exception {
        TestResult result = replay(() -> {
            if (starts.get() > 1) {
                bank.call();
            }
        });

        assertThat(result.obstacle()).contains("may have changed");
        assertThat(bank.requests()).isEqualTo(1);
        assertThatThrownBy(cluster::close)
                .hasMessageContainingAll(
                        "may have changed", "localhost:" + bank.address().getPort());
    }

    @Test
    void endsAtOnceAndFailsIfASharedPoolWritesToTheRealAddressOfARoutedService() throws Exception {
        routes = instance ->
                instance.addressOf("bank", "localhost", bank.address().getPort());
        ExecutorService shared = Executors.newSingleThreadExecutor();
        try {
            shared.submit(() -> {}).get();

            assertThat(replay(() -> shared.submit(() -> bank.call()).get()).obstacle())
                    .contains("may have changed");
            assertThat(bank.requests()).isEqualTo(2);
            assertThatThrownBy(cluster::close).hasMessageContaining("may have changed");
        } finally {
            shared.shutdownNow();
        }
    }

    @Test
    void pollingTheServerToWhichAStubWritesIsNoObstacle() throws Exception {
        ExecutorService ofStub = Executors.newSingleThreadExecutor();
        try (ServerSocket stub = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            ofStub.execute(() -> {
                while (!stub.isClosed()) {
                    try (Socket caller = stub.accept()) {
                        if (caller.getInputStream().read() >= 0) {
                            bank.call();
                            caller.getOutputStream().write(1);
                        }
                    } catch (IOException e) {
                        // The stub is closed.
                    }
                }
            });
            AtomicReference<InetSocketAddress> route = new AtomicReference<>();
            routes = instance -> route.set(instance.addressOf("stub", "localhost", stub.getLocalPort()));
            inTest = () -> CompletableFuture.runAsync(bank::call, task -> new Thread(task, "poller").start())
                    .join();

            assertThat(replay(() -> CountingServer.call(route.get())).obstacle())
                    .contains(LAST_START);
        } finally {
            ofStub.shutdownNow();
        }
    }

    @Test
    void poolOfAnotherTestAtItsOwnServiceIsNoObstacle() throws Exception {
        try (OtherTest other = new OtherTest()) {
            inTest = other::callBankFromPool;

            assertThat(replay(() -> {}).obstacle()).contains(LAST_START);
        }
    }

    @Test
    void refusesBeforehandWhatAnInstanceSendsToTheServiceOfAnotherTest() throws Exception {
        try (var _ = new OtherTest()) {
            assertThat(replay(bank::call).obstacle()).contains("nothing could undo");
            assertThat(bank.requests()).isEqualTo(1);
        }
    }

    @Test
    void refusesBeforehandWhatASharedPoolSendsToTheServiceOfATestThatHasEnded() throws Exception {
        try (OtherTest other = new OtherTest()) {
            atStart = other::end;

            assertThat(replay(other::callBankFromPool).obstacle()).contains("nothing could undo");
            assertThat(bank.requests()).isEqualTo(1);
        }
    }

    @Test
    @Tag("long")
    void endsIfASharedPoolGoesOnWritingToTheServiceOfAnotherTest() throws Exception {
        lastStart = Integer.MAX_VALUE;
        try (OtherTest other = new OtherTest()) {
            assertThat(replay(other::callBankFromPool).obstacle()).contains("may have changed");
            assertThatThrownBy(cluster::close).hasMessageContaining("may have changed");
        }
    }

    @Test
    void repeatsWhatTheTestHasNamed() throws Exception {
        int port = bank.address().getPort();
        String line = "connections past the proxy to " + (port < 32_768 ? "localhost:" + port : "2 ports of localhost");
        demands = Optional.of(new Demands(Set.of(), false, Set.of(), Set.of(line), true));

        assertThat(replay(bank::call).obstacle()).contains(LAST_START);
        assertThat(bank.requests()).isEqualTo(2);
    }

    @Test
    void writesOfTheStartAndOfTheTestAreNoObstacle() throws Exception {
        atStart = bank::call;
        inTest = () -> {
            bank.call();
            ExecutorService poller = Executors.newSingleThreadExecutor();
            poller.execute(bank::call);
            poller.shutdown();
        };

        assertThat(replay(() -> {}).obstacle()).contains(LAST_START);
    }

    /** Runs a test with one order and its first replay, in the only thread of a test runner. */
    private TestResult replay(Work forEachOrder) throws Exception {
        ReplayRequest test =
                new ReplayRequest("pays", this, List.of(cluster), demands, Map.of(), List.of(), Duration.ofSeconds(6));
        FutureTask<TestResult> result = new FutureTask<>(() -> {
            try (TestRecording recording = new TestReplays().record(test);
                    TestedApplication application = TestedApplication.on(cluster)) {
                application.startPipeline(instance -> billing(instance, forEachOrder));
                cluster.clients()
                        .producer(String.class, String.class)
                        .send(new ProducerRecord<>("orders", "order-1"))
                        .get();
                cluster.group("billing").awaitCommitted("orders", 0, 1, Duration.ofSeconds(60));
                inTest.run();
                return recording.result();
            }
        });
        new Thread(result, "only runner").start();
        return result.get();
    }

    private Pipeline billing(Pipeline.Instance instance, Work forEachOrder) {
        return Pipeline.of(() -> {
            if (starts.incrementAndGet() == lastStart) {
                throw new IllegalStateException(LAST_START);
            }
            atStart.run();
            routes.accept(instance);
            Pipeline.Instance ofOrders = new Pipeline.Instance(
                    instance.number(),
                    instance.bootstrapServers(),
                    "orders",
                    "bills",
                    "billing",
                    instance.clientConfig());
            Pipeline billing = new Application(ofOrders, started -> {
                var consumer = started.consumer(Map.of());
                var producer = started.producer(Map.of());
                while (!started.isOver()) {
                    for (var order : started.poll(consumer)) {
                        forEachOrder.run();
                        producer.send(new ProducerRecord<>("bills", order.value()))
                                .get();
                    }
                    consumer.commitSync();
                }
            });
            billing.start();
            return billing::stop;
        });
    }
}
