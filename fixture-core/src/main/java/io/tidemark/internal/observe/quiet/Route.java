package io.tidemark.internal.observe.quiet;

import static io.tidemark.internal.observe.quiet.GroupTrail.nameOf;

import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.content.files.RecordScan;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.nodes.account.Write;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.observe.inspection.PartitionInspection;
import io.tidemark.internal.observe.quiet.Obstacle.Weight;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells which partitions may lie between the input and the output. Requests do not show which write follows from which record. They
 * do show the order, and what was written before the input cannot follow from it. Not thread-safe.
 */
final class Route {
    private final ClusterNodes nodes;
    private final ClusterView view;
    private final Account account;
    private final ProofScope scope;
    private final List<Write> inputs;
    private final Map<String, Weight> weights = new HashMap<>();
    private final Map<String, Weight> weightsOfTopics = new HashMap<>();
    private final boolean hasNewInput;
    private final Predicate<When> isAfterProof;

    // Only a partition that is neither input nor output needs these, so they are found at their first use.
    private @Nullable Map<TopicPartition, List<Write>> writes;
    private @Nullable Predicate<When> isAfterInput;

    /** @param account read after the view, so that it has the writes of all records in it */
    Route(ClusterNodes nodes, ClusterView view, Account account, ProofScope scope) {
        this.nodes = nodes;
        this.view = view;
        this.account = account;
        this.scope = scope;
        this.inputs = account.writes().stream()
                .filter(write -> scope.inputs().contains(write.partition().topic()))
                .toList();
        this.hasNewInput = inputs.stream().map(Write::when).anyMatch(scope.isInTest())
                || of(scope.inputs()).stream()
                        .anyMatch(input -> first(newRecords(input)).isPresent());
        // A proof says nothing about input that has come after it.
        this.isAfterProof = scope.extraWaits().stream()
                .filter(wait -> inputs.stream().map(Write::when).noneMatch(wait))
                .reduce(when -> false, Predicate::or);
    }

    private Predicate<When> isAfterInput() {
        if (isAfterInput == null) {
            Predicate<When> counts = hasNewInput ? scope.isInTest() : when -> true;
            // The first write of the input may be among those that the account has dropped, or one of the fixture
            // itself.
            boolean isComplete = (account.hasAllWrites()
                            || !counts.test(account.writes().getFirst().when()))
                    && of(scope.inputs()).stream().allMatch(this::hasWriteOfFirstRecord);
            isAfterInput = inputs.stream()
                    .map(Write::when)
                    .filter(when -> isComplete && counts.test(when))
                    .findFirst()
                    .<Predicate<When>>map(first -> when -> !when.isBefore(first))
                    .orElse(counts);
        }
        return isAfterInput;
    }

    private boolean hasWriteOfFirstRecord(PartitionState input) {
        return first(records(input)).stream().allMatch(first -> hasWriteOf(input, first.offset()));
    }

    private boolean hasWriteOf(PartitionState partition, long offset) {
        return writes(partition).stream().anyMatch(write -> write.covers(offset));
    }

    List<Write> writes(PartitionState partition) {
        if (writes == null) {
            writes = account.writes().stream().collect(Collectors.groupingBy(Write::partition));
        }
        return writes.getOrDefault(nameOf(partition), List.of());
    }

    List<PartitionState> of(Collection<String> topics) {
        return view.partitionsOf(topics);
    }

    /** Selects the records that the proof is about: those of this test, unless it has written no input and needs none. */
    RecordScan records(PartitionState partition) {
        return hasNewInput || scope.needsNewInput() ? newRecords(partition) : log(partition);
    }

    /** Returns the first of the selected records, and reads no further. */
    static Optional<ReplicaRecord> first(RecordScan records) {
        List<ReplicaRecord> first = new ArrayList<>();
        records.forEachWhile(record -> !first.add(record));
        return first.stream().findFirst();
    }

    /** Returns the last of the selected records below an offset. It reads backwards, in growing steps. */
    static Optional<ReplicaRecord> last(RecordScan records, long endOffset) {
        AtomicReference<@Nullable ReplicaRecord> last = new AtomicReference<>();
        long end = endOffset;
        for (long step = 2; end > 0 && last.get() == null; step = Math.min(end, 8 * step)) {
            records.from(end - step).below(end).forEach(last::set);
            end -= step;
        }
        return Optional.ofNullable(last.get());
    }

    /** Returns true if one of the {@link #records} below an offset has a later leader epoch than the given one. */
    boolean hasLaterEpoch(PartitionState partition, int leaderEpoch, long endOffset) {
        // Leader epochs rise along the log.
        return leaderEpoch < partition.leaderEpoch()
                && last(
                                records(partition),
                                Math.min(endOffset, partition.highWatermark().orElse(0)))
                        .filter(record -> record.leaderEpoch() > leaderEpoch)
                        .isPresent();
    }

    /** Returns how much it matters that the readers of a partition finish its records. */
    Weight weightOf(PartitionState partition) {
        if (scope.inputs().contains(partition.topic())) {
            return Weight.BETWEEN;
        }
        return scope.isOnlyOutput(partition.topic())
                ? Weight.BESIDE
                : weights.computeIfAbsent(partition.name(), name -> weigh(partition));
    }

    Weight weightOf(Collection<String> topics) {
        return highest(topics.stream()
                .map(topic -> weightsOfTopics.computeIfAbsent(
                        topic, name -> highest(view.partitionsOf(name).stream().map(this::weightOf)))));
    }

    private static Weight highest(Stream<Weight> weights) {
        return weights.max(Comparator.naturalOrder()).orElse(Weight.LEFT_OVER);
    }

    private Weight weigh(PartitionState partition) {
        List<When> later = writes(partition).stream()
                .map(Write::when)
                .filter(when -> isAfterInput().test(when))
                .toList();
        if (!later.isEmpty()) {
            return later.stream().allMatch(isAfterProof) ? Weight.LEFT_OVER : Weight.BETWEEN;
        }
        if (!isReady(partition)) {
            return account.hasAllWrites()
                            || !isAfterInput().test(account.writes().getFirst().when())
                    ? Weight.LEFT_OVER
                    : Weight.BETWEEN;
        }
        ReplicaRecord last = last(
                        hasNewInput ? newRecords(partition) : log(partition),
                        partition.highWatermark().orElse(0))
                .orElse(null);
        if (last == null) {
            return Weight.LEFT_OVER;
        }
        if (!hasWriteOf(partition, last.offset())) {
            // Its time is unknown, for example because a broker has written it as the dead letter of a share group.
            return Weight.BETWEEN;
        }
        return hasNewInput || first(newRecords(partition).from(last.offset())).isPresent()
                ? Weight.BESIDE
                : Weight.LEFT_OVER;
    }

    static boolean isReady(PartitionState partition) {
        return ClusterView.hasLeaderInOffice(partition);
    }

    private static boolean hasLog(PartitionState partition) {
        return isReady(partition) && partition.highWatermark().orElse(0) > 0;
    }

    private RecordScan log(PartitionState partition) {
        return hasLog(partition)
                ? new PartitionInspection(nodes, nameOf(partition)).readable(partition, false)
                : RecordScan.EMPTY;
    }

    /** Selects the records that were appended during the test. */
    private RecordScan newRecords(PartitionState partition) {
        return hasLog(partition) ? scope.newRecords().apply(partition, log(partition)) : RecordScan.EMPTY;
    }
}
