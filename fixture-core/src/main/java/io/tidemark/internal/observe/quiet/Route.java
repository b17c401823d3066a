package io.tidemark.internal.observe.quiet;

import static io.tidemark.internal.observe.quiet.GroupTrail.nameOf;

import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.nodes.account.Write;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.observe.inspection.PartitionInspection;
import io.tidemark.internal.observe.quiet.Obstacle.Weight;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TransactionOutcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Tells which partitions may lie between the input and the output. Requests do not show which write follows from which record. They
 * do show the order, and what was written before the input cannot follow from it. Not thread-safe.
 */
final class Route {
    private final ClusterNodes nodes;
    private final ClusterView view;
    private final Account account;
    private final ProofScope scope;
    private final List<PartitionState> partitions;
    private final Map<String, List<Entry>> logs = new HashMap<>();
    private final Map<String, Weight> weights = new HashMap<>();
    private final boolean hasNewInput;
    private final Predicate<When> isAfterInput;
    private final Predicate<When> isAfterProof;

    /** A record without its content. It is new if it was appended during the test. */
    record Entry(long offset, int leaderEpoch, boolean isAborted, boolean isNew) {}

    /** @param account read after the view, so that it has the writes of all records in it */
    Route(ClusterNodes nodes, ClusterView view, Account account, ProofScope scope) {
        this.nodes = nodes;
        this.view = view;
        this.account = account;
        this.scope = scope;
        this.partitions = view.partitions();
        List<Write> inputs = account.writes().stream()
                .filter(write -> scope.inputs().contains(write.partition().topic()))
                .toList();
        boolean isWrittenInTest = inputs.stream().map(Write::when).anyMatch(scope.isInTest());
        this.hasNewInput = isWrittenInTest
                || of(scope.inputs()).stream()
                        .anyMatch(input -> log(input).stream().anyMatch(Entry::isNew));
        Predicate<When> counts = hasNewInput ? scope.isInTest() : when -> true;
        // The first write of the input may be among those that the account has dropped, or one of the fixture itself.
        boolean isComplete =
                (account.hasAllWrites() || !counts.test(account.writes().get(0).when()))
                        && of(scope.inputs()).stream().allMatch(input -> hasWriteOfFirstRecord(input, inputs));
        this.isAfterInput = inputs.stream()
                .map(Write::when)
                .filter(when -> isComplete && counts.test(when))
                .findFirst()
                .<Predicate<When>>map(first -> when -> !when.isBefore(first))
                .orElse(counts);
        // A proof says nothing about input that has come after it.
        this.isAfterProof = scope.extraWaits().stream()
                .filter(wait -> inputs.stream().map(Write::when).noneMatch(wait))
                .reduce(when -> false, Predicate::or);
    }

    private boolean hasWriteOfFirstRecord(PartitionState input, List<Write> writes) {
        return records(input).stream().limit(1).allMatch(first -> writes.stream()
                .anyMatch(write -> write.partition().equals(nameOf(input)) && write.covers(first.offset())));
    }

    List<PartitionState> partitions() {
        return partitions;
    }

    List<PartitionState> of(Collection<String> topics) {
        return partitions.stream()
                .filter(partition -> topics.contains(partition.topic()))
                .toList();
    }

    /** Returns the records that the proof is about: those of this test, unless it has written no input and needs none. */
    List<Entry> records(PartitionState partition) {
        boolean isOnlyNew = hasNewInput || scope.needsNewInput();
        return log(partition).stream()
                .filter(record -> record.isNew() || !isOnlyNew)
                .toList();
    }

    /** Returns how much it matters that the readers of a partition finish its records. */
    Weight weightOf(PartitionState partition) {
        return weights.computeIfAbsent(partition.name(), name -> weigh(partition));
    }

    Weight weightOf(Collection<String> topics) {
        return of(topics).stream()
                .map(this::weightOf)
                .max(Comparator.naturalOrder())
                .orElse(Weight.LEFT_OVER);
    }

    private Weight weigh(PartitionState partition) {
        if (scope.inputs().contains(partition.topic())) {
            return Weight.BETWEEN;
        }
        if (scope.isOnlyOutput(partition.topic())) {
            return Weight.BESIDE;
        }
        List<Write> writes = account.writes().stream()
                .filter(write -> write.partition().equals(nameOf(partition)))
                .toList();
        List<When> later = writes.stream().map(Write::when).filter(isAfterInput).toList();
        if (!later.isEmpty()) {
            return later.stream().allMatch(isAfterProof) ? Weight.LEFT_OVER : Weight.BETWEEN;
        }
        if (!isReady(partition)) {
            return account.hasAllWrites()
                            || !isAfterInput.test(account.writes().get(0).when())
                    ? Weight.LEFT_OVER
                    : Weight.BETWEEN;
        }
        List<Entry> log = log(partition);
        Entry last = log.isEmpty() ? null : log.get(log.size() - 1);
        if (last == null || (hasNewInput && !last.isNew())) {
            return Weight.LEFT_OVER;
        }
        if (writes.stream().noneMatch(write -> write.covers(last.offset()))) {
            // Its time is unknown, for example because a broker has written it as the dead letter of a share group.
            return Weight.BETWEEN;
        }
        return last.isNew() ? Weight.BESIDE : Weight.LEFT_OVER;
    }

    boolean isReady(PartitionState partition) {
        return view.hasLeaderInOffice(partition.topic(), partition.partition());
    }

    private List<Entry> log(PartitionState partition) {
        return logs.computeIfAbsent(partition.name(), name -> {
            List<Entry> log = new ArrayList<>();
            if (isReady(partition) && partition.highWatermark().orElse(0) > 0) {
                Predicate<ReplicaRecord> isNew = scope.newRecords().apply(partition);
                new PartitionInspection(nodes, nameOf(partition))
                        .forEachReadable(
                                partition,
                                false,
                                record -> log.add(new Entry(
                                        record.offset(),
                                        record.leaderEpoch(),
                                        record.transactionOutcome() == TransactionOutcome.ABORTED,
                                        isNew.test(record))));
            }
            return log;
        });
    }
}
