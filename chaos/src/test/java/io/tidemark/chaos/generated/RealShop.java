package io.tidemark.chaos.generated;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.chaos.exactlyonce.PipelineAccess;
import io.tidemark.chaos.exactlyonce.TestedApplication;
import io.tidemark.chaos.internal.frameworks.TestReplays;
import io.tidemark.chaos.internal.replay.TestRecording;
import io.tidemark.chaos.internal.replay.report.BurstResult;
import io.tidemark.chaos.internal.replay.report.TestResult;
import io.tidemark.chaos.internal.replay.request.ReplayRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.assertj.core.util.introspection.FieldSupport;

/** The test of a shop, replayed on a real cluster. {@link RealShopRuns} reads the truth. */
final class RealShop {
    private static final Duration PATIENCE = Duration.ofSeconds(12);

    /** A kill after so many idle polls is a restart by the replay. That of a fault follows a request at once. */
    private static final int IDLE_POLLS = 10;

    private final Shop shop;
    private final Cluster own;
    private final DatabaseServer server;
    private final ShopServices services = new ShopServices();
    private final List<CountDownLatch> burstsDone = List.of(new CountDownLatch(1), new CountDownLatch(1));

    /** The replay would take a query on a thread of an instance for one of the application. */
    private final ScheduledThreadPoolExecutor oracleThread = new ScheduledThreadPoolExecutor(1);

    /** Only the thread of the oracle changes it. */
    private final RealShopRuns runs;

    private RealShop(Shop shop, Cluster own, DatabaseServer server, RealDatabase database) {
        this.own = own;
        this.shop = shop;
        this.server = server;
        this.runs = new RealShopRuns(shop, database, services);
        oracleThread.prestartCoreThread();
    }

    static List<ShopResult> replay(long seed, DatabaseServer server) throws Exception {
        Shop shop = ShopGenerator.forCluster(seed);
        var builder = Cluster.builder().brokers(1).topic(Shop.INPUT, topic -> topic.partitions(Shop.PARTITIONS));
        Stream.of(Shop.BILLS, Shop.RELAYED, Shop.DEAD_LETTERS).forEach(builder::topic);
        HttpServer http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        try (Cluster cluster = builder.start();
                RealDatabase database = server.direct()) {
            database.create(shop.tables());
            RealShop real = new RealShop(shop, cluster, server, database);
            http.createContext("/", real::answer);
            http.start();
            try {
                return real.judge(real.runTest("Shop.seed" + seed, http.getAddress()));
            } finally {
                real.oracleThread.shutdown();
            }
        } finally {
            http.stop(0);
        }
    }

    private TestResult runTest(String name, InetSocketAddress service) throws InterruptedException {
        ReplayRequest test =
                new ReplayRequest(name, this, List.of(own), Optional.empty(), Map.of(), List.of(), PATIENCE);
        try (TestReplays replays = new TestReplays();
                TestRecording recording = replays.record(test);
                TestedApplication application = TestedApplication.on(own)) {
            application.startPipeline(instance -> new Instance(instance, service));
            for (int burst = 0; burst < bursts(); burst++) {
                send(burst == 0 ? "" : Shop.REPLY);
                assertThat(burstsDone.get(burst).await(2, TimeUnit.MINUTES))
                        .as("the shop has finished its input: %s", shop)
                        .isTrue();
                asOracle(runs::onBurstOfTest);
            }
            return recording.result();
        }
    }

    private int bursts() {
        return shop.saga() == Shop.Saga.REPLY_OF_TEST ? 2 : 1;
    }

    /** One request has all records, so they are one burst. */
    private void send(String kind) {
        try (Producer<String, String> producer =
                own.clients().producer(String.class, String.class, Map.of("linger.ms", "10000"))) {
            for (Order order : shop.input()) {
                String value = Rows.json(Rows.with(order.row(), "order_id", kind + order.id()));
                producer.send(new ProducerRecord<>(Shop.INPUT, order.origin().partition(), order.customer(), value));
            }
        }
    }

    private List<ShopResult> judge(TestResult result) {
        assertThat(result.obstacle()).as("why %s is not replayed", shop).isEmpty();
        assertThat(result.bursts().stream().map(BurstResult::input))
                .as("the bursts of %s", shop)
                .hasSize(bursts());
        return IntStream.range(0, bursts())
                .mapToObj(burst -> new ShopResult(
                        shop,
                        result.bursts().get(burst).guarantees(),
                        runs.oracleOf(burst).truth()))
                .toList();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            byte[] answer = services.answer(new ShopServices.Call(
                            exchange.getRequestMethod(),
                            exchange.getRequestURI().getPath(),
                            Objects.requireNonNullElse(
                                    exchange.getRequestHeaders().getFirst("Idempotency-Key"), ""),
                            body.isEmpty() ? Map.of() : Rows.parse(body)))
                    .getBytes(UTF_8);
            exchange.sendResponseHeaders(200, answer.length == 0 ? -1 : answer.length);
            exchange.getResponseBody().write(answer);
        }
    }

    private void asOracle(Runnable work) {
        CompletableFuture.runAsync(work, oracleThread).join();
    }

    /** Runs the worker in a thread. It ends at an error that it does not expect, as a process does. */
    private final class Instance implements Pipeline {
        private final Pipeline.Instance instance;
        private final InetSocketAddress service;
        private final CountDownLatch ended = new CountDownLatch(1);
        private volatile Thread thread;
        private int pollsSinceGivingUp;
        private volatile boolean hasStoppedListening;

        Instance(Pipeline.Instance instance, InetSocketAddress service) {
            this.instance = instance;
            this.service = service;
        }

        @Override
        public void start() {
            // Nothing public leads to the copy, and reading it through the gateway would change what the replay sees.
            Cluster cluster = isOfTest()
                    ? own
                    : FieldSupport.extraction()
                            .fieldValue("gateway.all.cluster", Cluster.class, PipelineAccess.routesOf(instance));
            asOracle(() -> runs.onStart(cluster));
            RealShopBackend backend = new RealShopBackend(shop, instance, server, service);
            thread = new Thread(() -> run(backend), "generated-shop");
            thread.start();
        }

        private boolean isOfTest() {
            return instance.bootstrapServers().equals(own.bootstrapServers());
        }

        private void run(RealShopBackend backend) {
            try (backend) {
                try {
                    backend.prepare();
                    ShopWorker worker = new ShopWorker(shop, backend);
                    for (long pauseMs = 0; !hasStoppedListening && !ended.await(pauseMs, TimeUnit.MILLISECONDS); ) {
                        pauseMs = worker.step();
                        afterStep(worker);
                    }
                } finally {
                    // Its clients are closed in any case.
                    Thread.interrupted();
                }
            } catch (InterruptedException | KafkaException e) {
                // It was killed, or is started again.
            }
        }

        private void afterStep(ShopWorker worker) {
            IntStream.range(0, bursts())
                    .filter(burst -> worker.hasFinished(burst + 1))
                    .forEach(burst -> burstsDone.get(burst).countDown());
            hasStoppedListening = worker.hasStopped();
            pollsSinceGivingUp = worker.hasGivenUp() && !worker.hasOrders() ? pollsSinceGivingUp + 1 : 0;
        }

        @Override
        public boolean hasEnded() {
            return thread != null && !thread.isAlive() && ended.getCount() > 0 && !hasStoppedListening;
        }

        @Override
        public void stop() {
            ended.countDown();
            join();
            if (!isOfTest()) {
                asOracle(runs::onStopInReplay);
            }
        }

        @Override
        public void kill() {
            ended.countDown();
            thread.interrupt();
            join();
            if (pollsSinceGivingUp >= IDLE_POLLS) {
                asOracle(runs::beforeRedelivery);
            }
        }

        private void join() {
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
