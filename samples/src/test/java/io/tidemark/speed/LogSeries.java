package io.tidemark.speed;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.PartitionHandle;
import io.tidemark.PartitionTiers;
import io.tidemark.ReplicaSegments;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** The assertions and getters of partitions, replicas, segments and tiers. */
final class LogSeries {
    private static final String GROUP = "partitions and logs";
    private static final String TOPIC = "orders";
    private static final TopicPartition FIRST = new TopicPartition(TOPIC, 0);

    private LogSeries() {}

    static List<Series> all() {
        Series partitions = Series.growing(GROUP, "partitions", 10, LogSeries::partitions);
        return List.of(
                Series.growing(GROUP, "records", 5_000, LogSeries::records),
                Series.growing(GROUP, "megabytes", 8, LogSeries::megabytes),
                Series.growing(GROUP, "segments", 10, LogSeries::segments),
                Series.growing(GROUP, "transactions", 20, LogSeries::transactions),
                Series.growing(GROUP, "remote records", 3_000, LogSeries::remoteRecords),
                Series.flat(GROUP, "old records", 5_000, LogSeries::oldRecords),
                partitions,
                partitions.inProcesses());
    }

    private static void records(Bench bench) throws Exception {
        try (Cluster cluster = start(bench, 3, 1, "segment.bytes", "1048576")) {
            Orders.write(cluster, TOPIC, 0, bench.size(), 0);
            PartitionHandle orders = cluster.partition(TOPIC, 0);
            streams(bench, cluster, bench.size());
            lists(bench, cluster, bench.size());
            replicas(bench, orders);
            bench.alone(
                    "recordsOn", () -> assertThat(orders.recordsOn(2).size()).isEqualTo(bench.size()));
            bench.alone(
                    "pageCache",
                    () -> assertThat(orders.pageCache(1).residency()).isNotNull());
        }
    }

    private static void megabytes(Bench bench) throws Exception {
        try (Cluster cluster = start(bench, 2, 1, "segment.bytes", "4000000")) {
            Orders.write(cluster, TOPIC, 0, bench.size() * 100, 9_900);
            streams(bench, cluster, bench.size() * 100);
            replicas(bench, cluster.partition(TOPIC, 0));
        }
    }

    private static void segments(Bench bench) throws Exception {
        try (Cluster cluster = start(bench, 1, 1, "segment.ms", "1000")) {
            var producer = cluster.clients().producer(String.class, String.class, Map.of("linger.ms", "0"));
            for (int i = 0; i < bench.size(); i++) {
                producer.send(new ProducerRecord<>(TOPIC, 0, 2_000L * (i + 1), Orders.key(i), Orders.value(i, 0)))
                        .get();
            }
            ReplicaSegments segments = cluster.partition(TOPIC, 0).segments(1);
            lists(bench, cluster, bench.size());
            bench.alone("hasSegments", () -> assertThat(segments).hasSegments(bench.size()));
            bench.alone("isCompacted", () -> assertThat(segments).isCompacted());
            bench.alone(
                    "segments.snapshot", () -> assertThat(segments.snapshot()).hasSize(bench.size()));
        }
    }

    /** Every second transaction is aborted. */
    private static void transactions(Bench bench) throws Exception {
        try (Cluster cluster = start(bench, 1, 1)) {
            var producer = cluster.clients()
                    .producer(
                            String.class, String.class, Map.of("transactional.id", "billing", "retry.backoff.ms", "1"));
            producer.initTransactions();
            for (int i = 0; i < bench.size(); i++) {
                producer.beginTransaction();
                for (int number = 50 * i; number < 50 * (i + 1); number++) {
                    var _ = producer.send(new ProducerRecord<>(TOPIC, Orders.key(number), Orders.value(number, 0)));
                }
                producer.flush();
                Runnable end = i % 2 == 0 ? producer::abortTransaction : producer::commitTransaction;
                end.run();
            }
            PartitionHandle orders = cluster.partition(TOPIC, 0);
            assertThat(orders).eventually().hasLastStableOffset(51L * bench.size());
            lists(bench, cluster, bench.size() / 2 * 50);
            state(bench, cluster);
            bench.alone("markersOn", () -> assertThat(orders.markersOn(1)).hasSize(bench.size()));
        }
    }

    private static void remoteRecords(Bench bench) throws Exception {
        try (Cluster cluster = bench.cluster()
                .config("remote.log.storage.system.enable", "true")
                .topic(
                        TOPIC,
                        topic -> topic.config("remote.storage.enable", "true").config("segment.bytes", "1048576"))
                .start()) {
            Orders.write(cluster, TOPIC, 0, bench.size(), 0);
            PartitionTiers tiers = cluster.partition(TOPIC, 0).tiers();
            tiers.awaitTiered(bench.size() - 1);
            Admin admin = cluster.clients().admin();
            streams(bench, cluster, bench.size());
            bench.assertion(
                    "hasOnlyRemote",
                    () -> assertThat(tiers).hasOnlyRemote(0),
                    () -> assertThat(offset(admin, OffsetSpec.earliestLocal())).isPositive());
            bench.alone("evictLocal", tiers::evictLocal);
        }
    }

    /** The old records are deleted, but are still in the active segment. */
    private static void oldRecords(Bench bench) throws Exception {
        try (Cluster cluster = start(bench, 1, 1)) {
            Orders.write(cluster, TOPIC, 0, bench.size() + 10, 0);
            cluster.clients()
                    .admin()
                    .deleteRecords(Map.of(FIRST, RecordsToDelete.beforeOffset(bench.size())))
                    .all()
                    .get();
            lists(bench, cluster, 10);
            state(bench, cluster);
        }
    }

    private static void partitions(Bench bench) throws Exception {
        try (Cluster cluster = start(bench, 3, bench.size())) {
            Orders.write(cluster, TOPIC, 0, 20 * bench.size(), 0);
            PartitionHandle orders = cluster.partition(TOPIC, 0);
            lists(bench, cluster, 20 * bench.size());
            state(bench, cluster);
            bench.alone("hasIdenticalReplicas", () -> assertThat(orders).hasIdenticalReplicas());
        }
    }

    private static Cluster start(Bench bench, int brokers, int partitions, String... config) {
        return bench.cluster()
                .brokers(brokers)
                .topic(TOPIC, topic -> {
                    topic.partitions(partitions).config("retention.ms", "-1");
                    for (int i = 0; i < config.length; i += 2) {
                        topic.config(config[i], config[i + 1]);
                    }
                })
                .start();
    }

    /** Both sides make a text of each key and value. */
    private static void streams(Bench bench, Cluster cluster, int count) throws Exception {
        AtomicInteger seen = new AtomicInteger();
        bench.assertion(
                "forEachRecord",
                () -> seen.set(0),
                () -> {
                    cluster.topic(TOPIC)
                            .forEachRecord(
                                    true,
                                    (order, partition) -> seen.addAndGet(one(order.keyText(), order.valueText())));
                    assertThat(seen).hasValue(count);
                },
                () -> {
                    Orders.read(cluster, TOPIC, order -> seen.addAndGet(one(order.key(), order.value())));
                    assertThat(seen).hasValue(count);
                });
    }

    private static int one(@Nullable String key, @Nullable String value) {
        return key != null && value != null && value.contains(key) ? 1 : 0;
    }

    private static void lists(Bench bench, Cluster cluster, int count) throws Exception {
        bench.assertion(
                "readCommittedRecords",
                () -> assertThat(cluster.topic(TOPIC).readCommittedRecords().size())
                        .isEqualTo(count),
                () -> {
                    List<Object> orders = new ArrayList<>();
                    Orders.read(cluster, TOPIC, order -> orders.add(Map.entry(order.key(), order.value())));
                    assertThat(orders.size()).isEqualTo(count);
                });
    }

    private static void replicas(Bench bench, PartitionHandle orders) throws Exception {
        bench.alone("hasIdenticalReplicas", () -> assertThat(orders).hasIdenticalReplicas());
        bench.alone("hasSizeAtMost", () -> assertThat(orders.segments(1)).hasSizeAtMost(Long.MAX_VALUE));
        bench.alone("isCompacted", () -> assertThat(orders.segments(1)).isCompacted());
    }

    /** One assertion stands for all that take the same look: at the metadata, the offsets, the producers or the files. */
    private static void state(Bench bench, Cluster cluster) throws Exception {
        PartitionHandle orders = cluster.partition(TOPIC, 0);
        Admin admin = cluster.clients().admin();
        int leader = orders.leader();
        long end = orders.highWatermark();
        bench.assertion(
                "hasLeader",
                () -> assertThat(orders).hasLeader(leader),
                () -> assertThat(admin.describeTopics(List.of(TOPIC))
                                .allTopicNames()
                                .get()
                                .values())
                        .allMatch(topic -> topic.partitions().get(0).leader().id() == leader));
        bench.assertion(
                "hasHighWatermark",
                () -> assertThat(orders).hasHighWatermark(end),
                () -> assertThat(offset(admin, OffsetSpec.latest())).isEqualTo(end));
        bench.assertion(
                "hasNoOpenTransactions",
                () -> assertThat(orders).hasNoOpenTransactions(),
                () -> assertThat(admin.describeProducers(List.of(FIRST))
                                .partitionResult(FIRST)
                                .get()
                                .activeProducers())
                        .allMatch(producer ->
                                producer.currentTransactionStartOffset().isEmpty()));
        bench.alone("hasOrphanTransactions", () -> assertThat(orders).hasOrphanTransactions(0));
        bench.alone("hasBaseOffsets", () -> assertThat(orders.segments(leader)).hasBaseOffsets(0));
    }

    private static long offset(Admin admin, OffsetSpec spec) throws Exception {
        return admin.listOffsets(Map.of(FIRST, spec))
                .partitionResult(FIRST)
                .get()
                .offset();
    }
}
