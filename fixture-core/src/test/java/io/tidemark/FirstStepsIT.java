package io.tidemark;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.settings.BackendType;
import io.tidemark.state.ReplicaRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first things that a user does with a cluster. Each depends on the system's rules for ports, files or processes. */
class FirstStepsIT {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final String ORDERS = "orders";

    /** Nearly every batch gets an index entry, so that the logs have mapped files. */
    private static Cluster.Builder brokers(int count) {
        return Cluster.builder().brokers(count).config("log.index.interval.bytes", "1");
    }

    @Test
    void killsAndRestartsALeader() throws Exception {
        try (Cluster cluster = brokers(3).topic(ORDERS).start()) {
            send(cluster, "a", "b");
            ClusterNode leader = cluster.broker(orders(cluster).leader());

            leader.kill();
            send(cluster, "c");
            leader.restart();

            assertHolds(cluster, leader.id(), "a", "b", "c");
        }
    }

    @Test
    void deletesATopicAndCreatesItAgain() throws Exception {
        try (Cluster cluster = brokers(1)
                .config("log.segment.delete.delay.ms", "0")
                .topic(ORDERS)
                .start()) {
            send(cluster, "a", "b");

            cluster.clients().admin().deleteTopics(List.of(ORDERS)).all().get(30, SECONDS);

            awaitNone(cluster, cluster.broker(1).logDirectory(), ORDERS);
            cluster.createTopic(ORDERS, topic -> {});
            send(cluster, "c");
            assertHolds(cluster, 1, "c");
        }
    }

    @Test
    void resetsACluster() throws Exception {
        try (Cluster cluster = brokers(1).topic(ORDERS).start()) {
            send(cluster, "a", "b");

            cluster.reset();

            send(cluster, "c");
            assertHolds(cluster, 1, "c");
        }
    }

    @Test
    void movesAReplica() throws Exception {
        try (Cluster cluster = brokers(2)
                .config("log.segment.delete.delay.ms", "0")
                .topic(ORDERS, topic -> topic.replicas(0, 1))
                .start()) {
            send(cluster, "a", "b");

            cluster.clients()
                    .admin()
                    .alterPartitionReassignments(Map.of(
                            new TopicPartition(ORDERS, 0), Optional.of(new NewPartitionReassignment(List.of(2)))))
                    .all()
                    .get(30, SECONDS);

            awaitNone(cluster, cluster.broker(1).logDirectory(), ORDERS);
            send(cluster, "c");
            assertHolds(cluster, 2, "a", "b", "c");
        }
    }

    @Test
    void deletesRecordsByRetention() throws Exception {
        try (Cluster cluster = brokers(1)
                .config("log.segment.delete.delay.ms", "0")
                .topic(ORDERS)
                .start()) {
            send(cluster, "a", "b");

            cluster.clock().advance(Duration.ofDays(8));

            assertThat(orders(cluster)).eventually().hasLogStartOffset(2);
            awaitNone(cluster, cluster.broker(1).logDirectory().resolve("orders-0"), "0".repeat(20));
        }
    }

    @Test
    void recoversFromAPowerLoss() throws Exception {
        try (Cluster cluster = brokers(3).topic(ORDERS).start()) {
            send(cluster, "a", "b");

            cluster.broker(1).losePower(1);
            send(cluster, "c");
            cluster.broker(1).restart();

            assertHolds(cluster, 1, "a", "b", "c");
        }
    }

    @Test
    void startsFromASavedCluster(@TempDir Path saved) throws Exception {
        try (Cluster cluster = brokers(1).topic(ORDERS).start()) {
            send(cluster, "a", "b");
            cluster.saveTo(saved);
        }

        try (Cluster cluster = brokers(1).from(saved).start()) {
            send(cluster, "c");
            assertHolds(cluster, 1, "a", "b", "c");
        }
    }

    @Test
    void runsABrokerInAProcess() throws Exception {
        Path folder;
        try (Cluster cluster = brokers(1)
                .combined(true)
                .backend(BackendType.PROCESSES)
                .topic(ORDERS)
                .start()) {
            folder = cluster.directory();
            send(cluster, "a", "b");

            cluster.broker(1).kill();
            cluster.broker(1).restart();

            send(cluster, "c");
            assertHolds(cluster, 1, "a", "b", "c");
        }
        assertThat(folder).doesNotExist();
    }

    private static PartitionHandle orders(Cluster cluster) {
        return cluster.partition(ORDERS, 0);
    }

    private static void send(Cluster cluster, String... values) throws Exception {
        try (Producer<String, String> producer = cluster.clients().producer(String.class, String.class)) {
            for (String value : values) {
                producer.send(new ProducerRecord<>(ORDERS, value)).get(30, SECONDS);
            }
        }
    }

    private static void assertHolds(Cluster cluster, int brokerId, String... values) {
        cluster.awaitHealthy(PATIENCE);
        assertThat(orders(cluster)).eventually().hasLogEndOffset(brokerId, values.length);
        assertThat(orders(cluster).recordsOn(brokerId))
                .extracting(ReplicaRecord::valueText)
                .containsExactly(values);
    }

    private static void awaitNone(Cluster cluster, Path folder, String prefix) {
        await("the deletion of " + prefix)
                .dontCatchUncaughtExceptions()
                .atMost(PATIENCE)
                .untilAsserted(() -> {
                    cluster.requireNoHalt();
                    assertThat(folder.toFile().list()).noneMatch(name -> name.startsWith(prefix));
                });
    }
}
