package io.tidemark.internal.observe.recording;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.ClusterNode;
import io.tidemark.ClusterRecording;
import io.tidemark.OpenTransaction;
import io.tidemark.PartitionHandle;
import io.tidemark.state.GroupState;
import io.tidemark.state.PartitionState;
import io.tidemark.state.TransactionSnapshot;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * An opened cluster has the state that was seen at its instant. A seed chooses writes, commits, transactions and faults,
 * and there is one instant after each of them. {@code .ci/soak instants} tries fresh seeds.
 */
@Tag("slow")
class RandomInstantsIT {
    private static final int INSTANTS = Integer.getInteger("io.tidemark.recording.instants", 25);
    private static final long FIRST_SEED = Long.getLong("io.tidemark.recording.seed", 1);
    private static final int INSTANTS_OF_A_SEED = 25;
    private static final Duration SOON = Duration.ofSeconds(60);

    private Cluster cluster;
    private Producer<String, String> producer;
    private Admin admin;
    private OpenTransaction open;
    private ClusterNode down;

    static LongStream seeds() {
        return LongStream.range(FIRST_SEED, FIRST_SEED + INSTANTS / INSTANTS_OF_A_SEED);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Timeout(300)
    void openedStateEqualsTheSnapshot(long seed, @TempDir Path folder) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        Map<Instant, List<String>> snapshots = new TreeMap<>();
        ClusterRecording recording;
        try (Cluster started = Cluster.builder()
                .brokers(3)
                .seed(seed)
                .config("min.insync.replicas", "2")
                .topic("orders", topic -> topic.partitions(2))
                .start()) {
            cluster = started;
            producer = cluster.clients().producer(String.class, String.class);
            admin = cluster.clients().admin();
            commit(0);
            cluster.transactions()
                    .open("shop", cluster.partition("orders", 0), "first")
                    .commit();
            while (snapshots.size() < INSTANTS_OF_A_SEED) {
                act(random);
                soon("a state at rest").until(() -> addSnapshot(snapshots));
            }
            recording = ClusterRecording.save(cluster, folder.resolve("cluster.zip"));
        }

        snapshots.forEach((instant, snapshot) -> {
            try (Cluster opened = recording.open(Duration.between(recording.start(), instant))) {
                assertThat(soon("the coordinators").until(() -> stateOf(opened), Objects::nonNull))
                        .isEqualTo(snapshot);
            }
        });
    }

    private void act(SplittableRandom random) throws Exception {
        PartitionHandle partition = cluster.partition("orders", random.nextInt(2));
        String value = "value-" + random.nextInt(1_000);
        switch (random.nextInt(8)) {
            case 0, 1 ->
                producer.send(new ProducerRecord<>("orders", partition.partition(), "key", value))
                        .get();
            case 2 -> commit(random.nextInt(100));
            case 3, 4 -> beginOrEndTransaction(partition, value, random.nextBoolean());
            case 5 -> cluster.leadership().move("orders", partition.partition());
            default -> stopOrRestartBroker(random);
        }
    }

    private void commit(long offset) throws Exception {
        admin.alterConsumerGroupOffsets(
                        "billing", Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(offset)))
                .all()
                .get();
    }

    private void beginOrEndTransaction(PartitionHandle partition, String value, boolean commits) {
        if (open == null) {
            open = cluster.transactions().open("shop", partition, Duration.ofMinutes(10), List.of(value));
            return;
        }
        if (commits) {
            open.commit();
        } else {
            open.abort();
        }
        open = null;
    }

    private void stopOrRestartBroker(SplittableRandom random) {
        if (down != null) {
            down.restart();
            down = null;
            cluster.awaitHealthy(SOON);
            return;
        }
        down = cluster.broker(1 + random.nextInt(3));
        switch (random.nextInt(3)) {
            case 0 -> down.kill();
            case 1 -> down.stop();
            default -> down.losePower(random.nextLong());
        }
    }

    /** A snapshot takes time, so it counts only if the state is the same before and after the instant. */
    private boolean addSnapshot(Map<Instant, List<String>> snapshots) {
        List<String> before = stateOf(cluster);
        Instant instant = cluster.clock().now();
        cluster.clock().advance(Duration.ofMillis(1));
        if (before == null || !before.equals(stateOf(cluster))) {
            return false;
        }
        snapshots.put(instant, before);
        return true;
    }

    /** Returns null while a failover, a write or the end of a transaction is under way: an opened cluster completes them. */
    private static List<String> stateOf(Cluster any) {
        Optional<GroupState> group = any.group("billing").snapshotIfPresent();
        Optional<TransactionSnapshot> transaction = any.transaction("shop").snapshotIfPresent();
        if (group.isEmpty() || transaction.isEmpty() || transaction.get().isPrepared()) {
            return null;
        }
        List<String> state = new ArrayList<>(
                List.of(group.get().toString(), transaction.get().toString()));
        for (PartitionState partition : any.partitions()) {
            if (partition.highWatermark().isEmpty()
                    || !partition.isr().stream()
                            .map(partition::logEndOffset)
                            .allMatch(partition.highWatermark()::equals)) {
                return null;
            }
            state.add(partition.name() + " " + partition.topicId() + " " + partition.leader() + " "
                    + partition.highWatermark() + " " + partition.lastStableOffset());
        }
        any.topic("orders").committedRecords().forEach(record -> state.add(record + " " + record.transactionOutcome()));
        return state;
    }

    private static ConditionFactory soon(String what) {
        return Awaitility.await(what).atMost(SOON).pollInterval(Duration.ofMillis(5));
    }
}
