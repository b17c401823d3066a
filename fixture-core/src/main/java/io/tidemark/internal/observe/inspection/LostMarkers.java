package io.tidemark.internal.observe.inspection;

import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ProducerState;
import io.tidemark.state.TransactionSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The partitions in which a producer has a transaction open that its coordinator does not count among its partitions, for example
 * because a truncation has removed the marker.
 *
 * @param lost the names of the partitions whose leaders have such a transaction
 * @param unknown the names of those that may have one, and whose leaders do not answer
 */
public record LostMarkers(List<String> lost, List<String> unknown) {
    public static LostMarkers of(ClusterNodes nodes, TransactionSnapshot transaction) {
        LostMarkers markers = new LostMarkers(new ArrayList<>(), new ArrayList<>());
        for (PartitionState state : nodes.view().partitions()) {
            if (!transaction.partitions().contains(state.name())) {
                isLost(nodes, transaction, state)
                        .ifPresentOrElse(
                                isLost -> markers.lost().addAll(isLost ? List.of(state.name()) : List.of()),
                                () -> markers.unknown().add(state.name()));
            }
        }
        return markers;
    }

    /** A coordinator learns of a transaction before the leader and forgets it later, so the leader is asked before and after it. */
    private static Optional<Boolean> isLost(ClusterNodes nodes, TransactionSnapshot transaction, PartitionState state) {
        TopicPartition partition = new TopicPartition(state.topic(), state.partition());
        if (state.lastStableOffset().isEmpty()) {
            return mayHaveWritten(nodes, transaction.producerId(), state) ? Optional.empty() : Optional.of(false);
        }
        int leader = state.leader().orElseThrow();
        if (state.lastStableOffset().equals(state.logEndOffset(leader))) {
            return Optional.of(false);
        }
        return open(nodes, partition, leader, transaction)
                .flatMap(before -> before.isEmpty()
                        ? Optional.of(false)
                        : TransactionInspection.of(nodes, transaction.transactionalId())
                                .flatMap(now -> open(nodes, partition, leader, transaction)
                                        .map(after ->
                                                !now.partitions().contains(state.name()) && after.equals(before))));
    }

    private static Optional<List<ProducerState>> open(
            ClusterNodes nodes, TopicPartition partition, int leader, TransactionSnapshot transaction) {
        return TransactionInspection.producers(nodes.broker(leader), partition).map(all -> all.stream()
                .filter(producer -> producer.producerId() == transaction.producerId()
                        && producer.transactionStartOffset().isPresent())
                .toList());
    }

    /** Returns false only if the files of all replicas show that the producer has no record in the partition. */
    private static boolean mayHaveWritten(ClusterNodes nodes, long producerId, PartitionState state) {
        PartitionInspection logs = new PartitionInspection(nodes, new TopicPartition(state.topic(), state.partition()));
        AtomicBoolean hasWritten = new AtomicBoolean();
        for (int id : state.replicaIds()) {
            if (!nodes.has(id) || !nodes.broker(id).hasFiles()) {
                return true;
            }
            logs.forEachRecordOn(id, record -> hasWritten.compareAndSet(false, record.producerId() == producerId));
        }
        return hasWritten.get();
    }
}
