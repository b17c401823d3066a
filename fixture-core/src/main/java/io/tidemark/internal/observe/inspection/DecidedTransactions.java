package io.tidemark.internal.observe.inspection;

import io.tidemark.broker.types.InternalTopics;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.state.PartitionState;
import io.tidemark.state.TransactionSnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/** The transactions that are committed or aborted, and whose coordinators are still writing their markers. */
final class DecidedTransactions {
    private final HeldWork held;
    private final Map<Long, List<TransactionSnapshot>> byProducer = new HashMap<>();
    /** The transactional ids that have a marker which a fault holds back. */
    private final Map<Link, Set<String>> heldIds = new HashMap<>();

    private record Link(int coordinator, OptionalInt leader) {}

    /** @param held of a view with all partitions */
    DecidedTransactions(List<TransactionSnapshot> all, HeldWork held) {
        this.held = held;
        for (TransactionSnapshot transaction : all) {
            byProducer
                    .computeIfAbsent(transaction.producerId(), id -> new ArrayList<>())
                    .add(transaction);
            for (PartitionState partition : partitionsOf(transaction)) {
                if (held.holdsMarker(transaction.coordinator(), partition)) {
                    heldIds.computeIfAbsent(
                                    new Link(transaction.coordinator(), partition.leader()), link -> new HashSet<>())
                            .add(transaction.transactionalId());
                }
            }
        }
    }

    /** Asks the coordinators that have answered in a view of {@code __transaction_state} for these transactions. */
    static List<TransactionSnapshot> on(ClusterNodes nodes, ClusterView view) {
        return nodes.brokers().stream()
                .filter(broker -> view.snapshots().containsKey(broker.id()))
                .flatMap(broker -> TransactionInspection.decidedOn(broker).stream())
                // A replaced coordinator may not know of it, and never completes its transactions.
                .filter(transaction -> stateLog(transaction, view)
                        .anyMatch(log -> log.leader().equals(OptionalInt.of(transaction.coordinator()))))
                .toList();
    }

    boolean isEmpty() {
        return byProducer.isEmpty();
    }

    /** Returns true if a partition is about to get a marker of a producer. */
    boolean isMarkerUnderWay(long producerId, PartitionState partition) {
        return of(producerId).anyMatch(transaction -> reaches(transaction, partition));
    }

    /** Returns true if a transaction is about to be complete. */
    boolean isCompleting(TransactionSnapshot seen) {
        return of(seen.producerId())
                .anyMatch(transaction -> transaction.producerEpoch() == seen.producerEpoch()
                        && transaction.startTime().equals(seen.startTime())
                        && stateLog(transaction, held.view()).noneMatch(held::holdsAppends)
                        && partitionsOf(transaction).stream().allMatch(partition -> reaches(transaction, partition)));
    }

    private Stream<TransactionSnapshot> of(long producerId) {
        return byProducer.getOrDefault(producerId, List.of()).stream();
    }

    /** A coordinator sends one request at a time to a leader, so a held marker also holds those of other transactions. */
    private boolean reaches(TransactionSnapshot transaction, PartitionState partition) {
        return !held.holdsMarker(transaction.coordinator(), partition)
                && heldIds.getOrDefault(new Link(transaction.coordinator(), partition.leader()), Set.of()).stream()
                        .allMatch(transaction.transactionalId()::equals);
    }

    private List<PartitionState> partitionsOf(TransactionSnapshot transaction) {
        return Selection.named(transaction.partitions()).in(held.view());
    }

    private static Stream<PartitionState> stateLog(TransactionSnapshot transaction, ClusterView view) {
        return Selection.storing(InternalTopics.TRANSACTION_STATE, transaction.transactionalId()).in(view).stream();
    }
}
