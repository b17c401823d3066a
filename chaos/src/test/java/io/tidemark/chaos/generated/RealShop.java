package io.tidemark.chaos.generated;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.tidemark.Cluster;
import io.tidemark.chaos.engine.instances.RoutedConfig;
import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.chaos.exactlyonce.TestReplays;
import io.tidemark.chaos.exactlyonce.TestedApplication;
import io.tidemark.chaos.judge.replay.TestRecording;
import io.tidemark.chaos.judge.replay.TestResult;
import io.tidemark.spi.TestReplayer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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

/**
 * The test of a shop, replayed on a real cluster. Whenever an instance has stopped, the oracle reads the database, the copy of the
 * cluster and the service themselves. The last such reading is the truth of a run.
 */
final class RealShop {
    private static final Duration PATIENCE = Duration.ofSeconds(12);

    private final Shop shop;
    private final Cluster own;
    private final DatabaseServer server;
    private final RealDatabase database;
    private final ShopServices services = new ShopServices();
    private final CountDownLatch ownRunDone = new CountDownLatch(1);

    /** The replay would take a query on a thread of an instance for one of the application. */
    private final ScheduledThreadPoolExecutor oracleThread = new ScheduledThreadPoolExecutor(1);

    /** The test's own run comes first. Only the thread of the oracle changes these. */
    private final List<ShopOracle.Run> runs = new ArrayList<>();

    private final Set<Integer> withPartOfInput = new HashSet<>();
    private Cluster current;

    private RealShop(Shop shop, Cluster own, DatabaseServer server, RealDatabase database) {
        this.own = own;
        this.shop = shop;
        this.server = server;
        this.database = database;
        oracleThread.prestartCoreThread();
    }

    static ShopOracle.Result replay(long seed, DatabaseServer server) throws Exception {
        Shop shop = ShopGenerator.shop(seed, 2).hurried();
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
        TestReplayer.Test test =
                new TestReplayer.Test(name, this, List.of(own), Optional.empty(), Map.of(), List.of(), PATIENCE);
        try (TestReplays replays = new TestReplays();
                TestRecording recording = replays.record(test);
                TestedApplication application = TestedApplication.on(own)) {
            application.startPipeline(instance -> new Instance(instance, service));
            // One request has all records, so they are one burst.
            try (Producer<String, String> producer =
                    own.clients().producer(String.class, String.class, Map.of("linger.ms", "10000"))) {
                shop.input()
                        .forEach(order -> producer.send(new ProducerRecord<>(
                                Shop.INPUT, order.origin().partition(), order.customer(), Rows.json(order.row()))));
            }
            assertThat(ownRunDone.await(2, TimeUnit.MINUTES))
                    .as("the shop has finished its input: %s", shop)
                    .isTrue();
            return recording.result();
        }
    }

    private ShopOracle.Result judge(TestResult result) {
        assertThat(result.obstacle()).as("why %s is not replayed", shop).isEmpty();
        assertThat(result.bursts()).hasSize(1);
        ShopOracle oracle = new ShopOracle(shop, runs.get(0));
        List.of(1, 2, runs.size() - 1).forEach(run -> oracle.addUndisturbed(runs.get(run)));
        IntStream.range(3, runs.size() - 1)
                .filter(run -> !withPartOfInput.contains(run))
                .forEach(run -> oracle.addTrial(runs.get(run), false));
        return new ShopOracle.Result(result.bursts().get(0).guarantees(), oracle);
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

    /** Each run has a cluster of its own. */
    private void onStart(Cluster cluster) {
        if (!cluster.equals(current)) {
            current = cluster;
            services.reset();
            runs.add(new ShopOracle.Run(Map.of()));
        }
    }

    private void onStop() {
        if (current.topic(Shop.INPUT).readCommittedRecords().size()
                < shop.input().size()) {
            withPartOfInput.add(runs.size() - 1);
        } else {
            withPartOfInput.remove(runs.size() - 1);
        }
        runs.set(
                runs.size() - 1,
                ShopOracle.Run.of(
                        shop,
                        table -> RealShopBackend.withoutNulls(database.rows(table)),
                        topic -> current.topic(topic).readCommittedRecords().stream()
                                .map(record -> Encoding.JSON.decode(record.value()))
                                .toList(),
                        services));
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

        Instance(Pipeline.Instance instance, InetSocketAddress service) {
            this.instance = instance;
            this.service = service;
        }

        @Override
        public void start() {
            // Nothing public leads to the copy, and reading it through the gateway would change what the replay sees.
            Cluster cluster = instance.bootstrapServers().equals(own.bootstrapServers())
                    ? own
                    : FieldSupport.extraction()
                            .fieldValue(
                                    "gateway.all.cluster",
                                    Cluster.class,
                                    RoutedConfig.routesOf(instance.clientConfig()));
            asOracle(() -> onStart(cluster));
            RealShopBackend backend = new RealShopBackend(shop, instance, server, service);
            thread = new Thread(() -> run(backend), "generated-shop");
            thread.start();
        }

        private void run(RealShopBackend backend) {
            try (backend) {
                try {
                    backend.prepare();
                    ShopWorker worker = new ShopWorker(shop, backend);
                    for (long pauseMs = 0; !ended.await(pauseMs, TimeUnit.MILLISECONDS); ) {
                        pauseMs = worker.step();
                        if (worker.hasFinishedInput()) {
                            ownRunDone.countDown();
                        }
                    }
                } finally {
                    // Its clients are closed in any case.
                    Thread.interrupted();
                }
            } catch (InterruptedException | KafkaException e) {
                // It was killed, or is started again.
            }
        }

        @Override
        public boolean hasEnded() {
            return thread != null && !thread.isAlive() && ended.getCount() > 0;
        }

        @Override
        public void stop() {
            ended.countDown();
            join();
            asOracle(RealShop.this::onStop);
        }

        @Override
        public void kill() {
            ended.countDown();
            thread.interrupt();
            join();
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
