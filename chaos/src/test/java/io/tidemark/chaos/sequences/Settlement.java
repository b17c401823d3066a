package io.tidemark.chaos.sequences;

import io.tidemark.broker.protocol.message.MetadataRequest;
import io.tidemark.broker.protocol.message.MetadataResponse;
import io.tidemark.broker.types.ReplicaSnapshot;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Waits until the cluster has done all that follows from a step. */
final class Settlement {
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final Duration QUIET = Duration.ofMillis(250);

    /** How long a high watermark that could move must stand until it counts as settled. */
    private static final Duration QUIET_WATERMARK = Duration.ofMillis(1_200);

    private final Stage stage;

    /** The leaderships in which a partition has not settled in time, for example because a follower has given up. */
    private final Set<String> givenUp = new HashSet<>();

    private SortedMap<String, String> facts = new TreeMap<>();
    private List<PartitionState> partitions = List.of();
    private long unchangedSinceNanos;

    Settlement(Stage stage) {
        this.stage = stage;
    }

    /**
     * Returns the settled facts.
     *
     * @param expected the facts on which to end the wait at once, and for which to wait otherwise; null if there are none
     */
    SortedMap<String, String> await(@Nullable Map<String, String> expected) {
        Wait.upTo(Stage.PATIENCE, "brokers to be fenced")
                .every(Duration.ofMillis(50))
                .until(this::areBrokersKnown);
        unchangedSinceNanos = System.nanoTime();
        Duration pause = Duration.ofMillis(stage.isKafka ? 100 : 10);
        if (!Wait.upTo(PATIENCE, "the partitions to settle").every(pause).until(() -> isSettled(expected))) {
            noteGivenUp();
            facts = Facts.of(stage, partitions);
        }
        stage.partitions = partitions;
        return new TreeMap<>(facts);
    }

    private boolean areBrokersKnown() {
        return stage.ask(new MetadataRequest().setTopics(List.of())).as(MetadataResponse.class).brokers().stream()
                .map(broker -> broker.nodeId())
                .sorted()
                .toList()
                .equals(Stage.BROKERS.stream().filter(stage.faults::isAlive).toList());
    }

    private boolean isSettled(@Nullable Map<String, String> expected) {
        long startNanos = System.nanoTime();
        List<PartitionState> before = partitions;
        partitions = stage.cluster.partitionsNow().stream()
                .filter(partition -> !partition.topic().startsWith("__"))
                .sorted((one, other) -> one.topic().compareTo(other.topic()))
                .toList();
        if (!partitions.toString().equals(before.toString())) {
            unchangedSinceNanos = System.nanoTime();
        }
        if (!partitions.stream()
                .allMatch(partition -> isSettled(partition) || givenUp.contains(leadership(partition)))) {
            // If a follower of Kafka has stayed behind, Tidemark's need not do so for all of the patience.
            if (expected == null
                    || startNanos - unchangedSinceNanos < QUIET_WATERMARK.toNanos()
                    || !Facts.of(stage, partitions).equals(expected)) {
                return false;
            }
            noteGivenUp();
        }
        Duration quiet = partitions.stream().anyMatch(this::mayCommit) ? QUIET_WATERMARK : QUIET;
        if (expected == null && startNanos - unchangedSinceNanos < quiet.toNanos()) {
            return false;
        }
        if (expected != null) {
            long offset = partitions.get(0).metadataOffset();
            Stage.BROKERS.stream()
                    .filter(stage.faults::isAlive)
                    .forEach(id -> stage.cluster.broker(id).awaitMetadata(offset, Stage.PATIENCE));
        }
        facts = Facts.of(stage, partitions);
        if (facts.values().stream().anyMatch(fact -> fact.startsWith("Prepare"))) {
            unchangedSinceNanos = System.nanoTime();
            return false;
        }
        return expected == null
                || facts.equals(expected)
                || startNanos - unchangedSinceNanos > 4 * QUIET_WATERMARK.toNanos();
    }

    private void noteGivenUp() {
        partitions.stream()
                .filter(partition -> !isSettled(partition))
                .forEach(partition -> givenUp.add(leadership(partition)));
    }

    private static String leadership(PartitionState partition) {
        return partition.topic() + " " + partition.leaderEpoch();
    }

    /** Returns true if the step has changed a partition whose high watermark is below its end although the ISR is large enough. */
    private boolean mayCommit(PartitionState partition) {
        return partition.leader().isPresent()
                && partition.isr().size() >= stage.minIsr(partition)
                && !partition
                        .highWatermark()
                        .equals(partition.logEndOffset(partition.leader().getAsInt()))
                && stage.partitions.stream()
                        .noneMatch(earlier -> earlier.toString().equals(partition.toString()));
    }

    private boolean isSettled(PartitionState partition) {
        List<ReplicaState> alive = partition.replicas().stream()
                .filter(replica -> stage.faults.isAlive(replica.brokerId()))
                .toList();
        if (alive.stream().anyMatch(replica -> replica.log() == null)
                || !partition.isr().stream().allMatch(id -> stage.faults.isAlive(id))) {
            return false;
        }
        if (partition.leader().isEmpty()) {
            return alive.isEmpty() || !stage.uncleanTopics.contains(Stage.number(partition.topic()));
        }
        return partition.highWatermark().isPresent()
                && alive.stream()
                        .allMatch(replica ->
                                isSettled(partition, replica.brokerId(), Objects.requireNonNull(replica.log())));
    }

    private boolean isSettled(PartitionState partition, int broker, ReplicaSnapshot log) {
        int leader = partition.leader().orElseThrow();
        if (log.leaderEpoch() != partition.leaderEpoch()) {
            return false;
        }
        if (broker == leader) {
            return Set.copyOf(log.isr()).equals(Set.copyOf(partition.isr()));
        }
        boolean isAtEnd = log.logEndOffset() == partition.logEndOffset(leader).orElseThrow();
        if (stage.faults.isStalled(broker)) {
            // A new leader does not know how far the follower is, and removes it.
            return !partition.isr().contains(broker)
                    || (isAtEnd
                            && stage.beforeStall
                                    .get(Stage.number(partition.topic()))
                                    .leader()
                                    .equals(partition.leader()));
        }
        return isAtEnd
                && partition.isr().contains(broker)
                && log.highWatermark() >= partition.highWatermark().orElseThrow()
                && log.logStartOffset() >= partition.logStartOffset().orElseThrow();
    }

    /** Waits until a broker has stored its high watermarks and log start offsets, so that a kill does not lose them by chance. */
    void awaitCheckpoints(int broker) {
        Path folder = stage.cluster.broker(broker).logDirectory();
        Wait.upTo(PATIENCE, "the checkpoints of broker " + broker)
                .every(Duration.ofMillis(20))
                .until(() -> {
                    List<String> watermarks = lines(folder.resolve("replication-offset-checkpoint"));
                    List<String> starts = lines(folder.resolve("log-start-offset-checkpoint"));
                    return stage.partitions.stream().allMatch(partition -> {
                        ReplicaState replica = partition.replica(broker);
                        ReplicaSnapshot log = replica == null ? null : replica.log();
                        String name = partition.topic() + " 0 ";
                        return log == null
                                || (isStored(watermarks, name, log.highWatermark(), 0)
                                        && isStored(
                                                starts,
                                                name,
                                                log.logStartOffset(),
                                                firstOffset(folder.resolve(partition.name()))));
                    });
                });
    }

    /** @param implied the offset that a broker takes if the checkpoint has no line for the partition */
    private static boolean isStored(List<String> lines, String name, long offset, long implied) {
        return lines.contains(name + offset)
                || (offset <= implied && lines.stream().noneMatch(line -> line.startsWith(name)));
    }

    private static long firstOffset(Path replica) {
        try (Stream<Path> files = Files.list(replica)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".log"))
                    .mapToLong(name -> Long.parseLong(name.substring(0, name.indexOf('.'))))
                    .min()
                    .orElse(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> lines(Path file) {
        try {
            return Files.exists(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
