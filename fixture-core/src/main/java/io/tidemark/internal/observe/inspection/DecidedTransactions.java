package io.tidemark.internal.observe.inspection;

import io.tidemark.broker.types.InternalTopics;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.state.PartitionState;
import io.tidemark.state.TransactionSnapshot;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** The transactions that are committed or aborted, and whose coordinators are still writing their markers. */
record DecidedTransactions(List<TransactionSnapshot> all, HeldWork held) {
    static DecidedTransactions of(ClusterNodes nodes, HeldWork held) {
        return new DecidedTransactions(
                nodes.brokers().stream()
                        .filter(broker -> held.view().snapshots().containsKey(broker.id()))
                        .flatMap(broker -> TransactionInspection.decidedOn(broker).stream())
                        // A replaced coordinator may not know of it, and never completes its transactions.
                        .filter(transaction -> stateLog(transaction, held)
                                .anyMatch(log -> log.leader().equals(OptionalInt.of(transaction.coordinator()))))
                        .toList(),
                held);
    }

    /** Returns true if a partition is about to get a marker of a producer. */
    boolean isMarkerUnderWay(long producerId, PartitionState partition) {
        return all.stream()
                .anyMatch(transaction -> transaction.producerId() == producerId && reaches(transaction, partition));
    }

    /** Returns true if a transaction is about to be complete. */
    boolean isCompleting(TransactionSnapshot seen) {
        return all.stream()
                .anyMatch(transaction -> transaction.producerId() == seen.producerId()
                        && transaction.producerEpoch() == seen.producerEpoch()
                        && transaction.startTime().equals(seen.startTime())
                        && stateLog(transaction, held).noneMatch(held::holdsAppends)
                        && partitionsOf(transaction).allMatch(partition -> reaches(transaction, partition)));
    }

    /** A coordinator sends one request at a time to a leader, so a held marker also holds those of other transactions. */
    private boolean reaches(TransactionSnapshot transaction, PartitionState partition) {
        int coordinator = transaction.coordinator();
        return !held.holdsMarker(coordinator, partition)
                && all.stream()
                        .filter(other -> other.coordinator() == coordinator && !other.equals(transaction))
                        .flatMap(this::partitionsOf)
                        .noneMatch(other ->
                                other.leader().equals(partition.leader()) && held.holdsMarker(coordinator, other));
    }

    private Stream<PartitionState> partitionsOf(TransactionSnapshot transaction) {
        return held.view().partitions().stream()
                .filter(partition -> transaction.partitions().contains(partition.name()));
    }

    private static Stream<PartitionState> stateLog(TransactionSnapshot transaction, HeldWork held) {
        return Selection.storing(InternalTopics.TRANSACTION_STATE, transaction.transactionalId())
                .in(held.view())
                .stream();
    }
}
