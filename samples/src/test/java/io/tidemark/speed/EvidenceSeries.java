package io.tidemark.speed;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.tidemark.Cluster;
import io.tidemark.ClusterRecording;
import io.tidemark.broker.disk.TemporaryFolder;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** All that follows the last line of a JUnit test, with the evidence of a failure, and recordings. */
final class EvidenceSeries {
    private static final String GROUP = "evidence";

    /** Creates the topic {@code orders}, and what else has the size. */
    private interface Load {
        void put(Cluster cluster, int size) throws Exception;
    }

    private interface Body {
        void run(Cluster cluster) throws Exception;
    }

    private EvidenceSeries() {}

    static List<Series> all() {
        Load records = (cluster, size) -> orders(cluster, 3, size, 0);
        Load partitions = (cluster, size) -> orders(cluster, size, 20 * size, 0);
        return List.of(
                Series.growing(GROUP, "records", 1_000, bench -> all(bench, records)),
                Series.growing(GROUP, "partitions", 5, bench -> all(bench, partitions)),
                Series.growing(GROUP, "records", 200, bench -> failing(bench, records))
                        .inProcesses(),
                // The logs exceed the limits of the evidence and of its recording at each size.
                Series.flat(
                        GROUP,
                        "old records of 20 KB",
                        300,
                        bench -> failing(bench, (cluster, size) -> orders(cluster, 3, 900 + size, 20_000))),
                Series.growing(GROUP, "batches", 300, bench -> failing(bench, EvidenceSeries::batches)),
                Series.growing(GROUP, "topics", 5, bench -> failing(bench, EvidenceSeries::topics)),
                Series.growing(GROUP, "groups", 10, bench -> failing(bench, EvidenceSeries::groups)),
                Series.growing(GROUP, "transactions", 10, bench -> failing(bench, EvidenceSeries::transactions)));
    }

    private static void all(Bench bench, Load load) throws Exception {
        failing(bench, load);
        afterLastLine(bench, "after a failure of JUnit", load, cluster -> fail("a row is missing"), 1);
        afterLastLine(bench, "after a passing test", load, cluster -> {}, 0);
        try (Cluster cluster = bench.cluster().start();
                TemporaryFolder folder = temporaryFolder()) {
            load.put(cluster, bench.size());
            Path file = folder.path().resolve("cluster.zip");
            ClusterRecording recording = ClusterRecording.save(cluster, file);
            bench.alone("timeline", () -> assertThat(cluster.timeline()).isNotEmpty());
            bench.alone(
                    "open a recording", () -> recording.open(recording.length()).close());
            bench.alone("save a recording", () -> ClusterRecording.save(cluster, file));
        }
    }

    private static void failing(Bench bench, Load load) throws Exception {
        afterLastLine(
                bench,
                "after a failed assertion",
                load,
                cluster -> assertThat(cluster.topic("bills")).containsValues("bill-1"),
                1);
    }

    /** The test runs in another thread, and waits before its last line until the timing begins. */
    private static void afterLastLine(Bench bench, String feature, Load load, Consumer<Cluster> lastLine, int failures)
            throws Exception {
        AtomicReference<Bench.Job> rest = new AtomicReference<>();
        try (TemporaryFolder evidence = temporaryFolder()) {
            bench.alone(
                    feature,
                    () -> {
                        CompletableFuture<Void> loaded = new CompletableFuture<>();
                        CompletableFuture<Void> timed = new CompletableFuture<>();
                        var result = CompletableFuture.supplyAsync(
                                () -> launch(bench, evidence.path(), cluster -> {
                                    load.put(cluster, bench.size());
                                    loaded.complete(null);
                                    timed.get();
                                    lastLine.accept(cluster);
                                }),
                                task -> new Thread(task).start());
                        CompletableFuture.anyOf(loaded, result).get();
                        assertThat(loaded)
                                .as(() -> "the load: "
                                        + result.join().getFailures().get(0).getException())
                                .isDone();
                        rest.set(() -> {
                            timed.complete(null);
                            assertThat(result.get().getFailures())
                                    .hasSize(failures)
                                    .allSatisfy(failure ->
                                            assertThat(failure.getException()).hasStackTraceContaining("cluster.html"));
                        });
                    },
                    () -> rest.get().run());
        }
    }

    private static TestExecutionSummary launch(Bench bench, Path evidence, Body body) {
        Sample.BODY.set(body);
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClass(Sample.class))
                                .configurationParameter("tidemark.evidence.directory", evidence.toString())
                                .configurationParameter(
                                        "tidemark.backend", bench.backend().toString())
                                .build(),
                        listener);
        return listener.getSummary();
    }

    private static TemporaryFolder temporaryFolder() throws IOException {
        return TemporaryFolder.create(Path.of(System.getProperty("java.io.tmpdir")));
    }

    static class Sample {
        private static final ThreadLocal<Body> BODY = new InheritableThreadLocal<>();

        @Test
        @KafkaCluster(topics = @Topic(name = "bills"))
        void run(Cluster cluster) throws Exception {
            BODY.get().run(cluster);
        }
    }

    /** A consumer reads the records, and a group commits them. */
    private static void orders(Cluster cluster, int partitions, int records, int padding) throws Exception {
        cluster.createTopic("orders", topic -> topic.partitions(partitions));
        Orders.write(cluster, "orders", 0, records, padding);
        consume(cluster);
    }

    private static void consume(Cluster cluster) throws Exception {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        Orders.read(
                cluster,
                "orders",
                record -> offsets.put(
                        new TopicPartition("orders", record.partition()), new OffsetAndMetadata(record.offset() + 1)));
        cluster.clients()
                .admin()
                .alterConsumerGroupOffsets("billing", offsets)
                .all()
                .get();
    }

    private static void batches(Cluster cluster, int count) throws Exception {
        cluster.createTopic("orders", topic -> topic.partitions(3));
        try (var producer =
                cluster.clients().producer(String.class, String.class, Map.of("batch.size", "0", "linger.ms", "0"))) {
            IntStream.range(0, count).forEach(i -> {
                var _ = producer.send(new ProducerRecord<>("orders", Orders.key(i), Orders.value(i, 0)));
            });
        }
        consume(cluster);
    }

    private static void topics(Cluster cluster, int count) throws Exception {
        cluster.clients()
                .admin()
                .createTopics(IntStream.range(0, count)
                        .mapToObj(i -> new NewTopic("orders-of-shop" + i, 1, (short) 1))
                        .toList())
                .all()
                .get();
        try (var producer = cluster.clients()
                .producer(String.class, String.class, Map.of("linger.ms", "0", "retry.backoff.ms", "1"))) {
            // Every other topic stays empty.
            for (int i = 0; i < count; i += 2) {
                producer.send(new ProducerRecord<>("orders-of-shop" + i, Orders.key(i), Orders.value(i, 0)))
                        .get();
            }
        }
    }

    private static void groups(Cluster cluster, int count) throws Exception {
        orders(cluster, 1, 2_000, 0);
        var admin = cluster.clients().admin();
        KafkaFuture.allOf(IntStream.range(0, count)
                        .mapToObj(i -> admin.alterConsumerGroupOffsets(
                                        "group" + i, Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(i)))
                                .all())
                        .toArray(KafkaFuture[]::new))
                .get();
    }

    private static void transactions(Cluster cluster, int count) throws Exception {
        cluster.createTopic("orders", topic -> topic.partitions(3));
        try (var producer = cluster.clients()
                .producer(
                        String.class,
                        String.class,
                        Map.of("transactional.id", "shop", "linger.ms", "0", "retry.backoff.ms", "1"))) {
            producer.initTransactions();
            for (int i = 0; i < count; i++) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("orders", Orders.key(i), Orders.value(i, 0)))
                        .get();
                if (i % 10 == 9) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                }
            }
        }
        consume(cluster);
    }
}
