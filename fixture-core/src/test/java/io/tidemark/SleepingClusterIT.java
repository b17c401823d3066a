package io.tidemark;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.files.ReplicaFiles;
import io.tidemark.settings.BackendType;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TransactionOutcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each call of the fixture wakes a cluster up, so these tests watch its files. The metadata log grows by a no-op record
 * every 50 ms while the cluster is awake.
 */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class SleepingClusterIT {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private static Cluster.Builder builder() {
        return Cluster.builder()
                .backend(BackendType.IN_JVM)
                .brokers(3)
                .topic("orders")
                .config("metadata.max.idle.interval.ms", "50");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aSleepLongerThanAllTimeoutsChangesNoLeader(int controllers) throws Exception {
        try (Cluster cluster = builder()
                .controllers(controllers)
                .config("replica.lag.time.max.ms", "1000")
                .start()) {
            int controller = cluster.controller().id();
            awaitSleep(cluster, Duration.ofMillis(2_500));

            cluster.clients()
                    .producer(String.class, String.class)
                    .send(new ProducerRecord<>("orders", "order-1"))
                    .get();

            assertThat(cluster.partition("orders", 0)).hasLeaderEpoch(0).hasIsr(1, 2, 3);
            assertThat(cluster.partition("orders", 0).snapshot().partitionEpoch())
                    .isZero();
            assertThat(cluster.controller().id()).isEqualTo(controller);
        }
    }

    @Test
    void aTransactionTimesOutDuringTheSleepAndItsMarkerIsReplicated() {
        try (Cluster cluster = builder()
                .config("transaction.abort.timed.out.transaction.cleanup.interval.ms", "100")
                .start()) {
            PartitionHandle orders = cluster.partition("orders", 0);
            Path follower = cluster.node(orders.leader() % 3 + 1).logDirectory().resolve("orders-0");

            cluster.transactions().open("billing", orders, Duration.ofSeconds(4), List.of("order-1"));

            await("the abort marker on a follower").atMost(LIMIT).untilAsserted(() -> assertThat(
                            ReplicaFiles.records(follower))
                    .extracting(ReplicaRecord::transactionOutcome)
                    .containsExactly(TransactionOutcome.ABORTED));
        }
    }

    @Test
    void preferredLeadersAreElectedDuringTheSleep() {
        try (Cluster cluster = builder()
                .config("auto.leader.rebalance.enable", "true")
                .config("leader.imbalance.check.interval.seconds", "4")
                .start()) {
            int preferred = cluster.partition("orders", 0).leader();
            Path epochs = cluster.node(preferred).logDirectory().resolve("orders-0/leader-epoch-checkpoint");

            cluster.node(preferred).stop();
            cluster.node(preferred).restart();

            await("a later leader epoch on the preferred leader")
                    .atMost(LIMIT)
                    .untilAsserted(() -> assertThat(epochs).content().matches("0\n1\n[1-9]\\d* 0\n"));
        }
    }

    @Test
    void aBrokerThatDiesAfterTheSleepIsFenced() {
        try (Cluster cluster = builder().start()) {
            int leader = cluster.partition("orders", 0).leader();
            awaitSleep(cluster, Duration.ofSeconds(1));

            cluster.node(leader).killSilently();

            assertThat(cluster.partition("orders", 0)).eventually().hasLeaderEpoch(1);
        }
    }

    static Stream<Named<Consumer<Cluster>>> reasonsToStayAwake() {
        return Stream.of(
                Named.of("a paused broker", cluster -> cluster.node(3).pause()),
                Named.of("a killed broker", cluster -> cluster.node(3).killSilently()),
                Named.of("a cut link", cluster -> cluster.links().isolateFromControllers(3)),
                Named.of("a client", cluster -> cluster.clients()
                        .producer(String.class, String.class)
                        .partitionsFor("orders")));
    }

    @ParameterizedTest
    @MethodSource("reasonsToStayAwake")
    void theClusterStaysAwakeWith(Consumer<Cluster> reason) {
        try (Cluster cluster =
                builder().config("broker.session.timeout.ms", "60000").start()) {
            Path log = metadataLog(cluster);
            reason.accept(cluster);

            // 70 no-op records take at least 3.5 s. A cluster that falls asleep writes about 40.
            int wanted = recordCount(log) + 70;
            await("no-op records").atMost(LIMIT).until(() -> recordCount(log) >= wanted);
        }
    }

    private static Path metadataLog(Cluster cluster) {
        return cluster.node(1).logDirectory().resolve("__cluster_metadata-0");
    }

    private static int recordCount(Path log) {
        return ReplicaFiles.records(log).size();
    }

    private static void awaitSleep(Cluster cluster, Duration duration) {
        Path log = metadataLog(cluster);
        AtomicLong lastBytes = new AtomicLong();
        await("a metadata log that does not grow")
                .atMost(LIMIT)
                .during(duration)
                .until(() -> {
                    long bytes = ReplicaFiles.sizeInBytes(log);
                    return lastBytes.getAndSet(bytes) == bytes;
                });
    }
}
