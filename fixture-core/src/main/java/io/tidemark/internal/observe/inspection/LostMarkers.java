package io.tidemark.internal.observe.inspection;

import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ProducerState;
import io.tidemark.state.TransactionSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The partitions in which a producer has a transaction open that its coordinator does not count among its partitions, for example
 * because a truncation has removed the marker.
 *
 * @param lost the names of the partitions whose leaders have such a transaction
 * @param unknown the names of those that may have one, and whose leaders do not answer
 */
public record LostMarkers(List<String> lost, List<String> unknown) {
    /** A coordinator learns of a transaction before the leader and forgets it later, so the leaders are asked before and after it. */
    public static LostMarkers of(ClusterNodes nodes, TransactionSnapshot transaction) {
        long producerId = transaction.producerId();
        Set<String> own = Set.copyOf(transaction.partitions());
        List<PartitionState> doubtful = nodes.view().partitions().stream()
                .filter(state -> state.lastStableOffset().isEmpty()
                        || !state.lastStableOffset()
                                .equals(state.logEndOffset(state.leader().orElseThrow())))
                .filter(state -> !own.contains(state.name()))
                .toList();
        Map<String, List<ProducerState>> before = open(
                nodes,
                doubtful.stream()
                        .filter(state -> state.lastStableOffset().isPresent())
                        .toList(),
                producerId);
        List<PartitionState> open = doubtful.stream()
                .filter(state -> !before.getOrDefault(state.name(), List.of()).isEmpty())
                .toList();
        Optional<Set<String>> ownNow = open.isEmpty()
                ? Optional.empty()
                : TransactionInspection.of(nodes, transaction.transactionalId())
                        .map(now -> Set.copyOf(now.partitions()));
        Map<String, List<ProducerState>> after = open(nodes, open, producerId);
        LostMarkers markers = new LostMarkers(new ArrayList<>(), new ArrayList<>());
        for (PartitionState state : doubtful) {
            String name = state.name();
            List<ProducerState> first = before.get(name);
            if (first == null) {
                if (state.lastStableOffset().isPresent() || mayHaveWritten(nodes, producerId, state)) {
                    markers.unknown().add(name);
                }
            } else if (!first.isEmpty() && (ownNow.isEmpty() || !after.containsKey(name))) {
                markers.unknown().add(name);
            } else if (first.equals(after.get(name)) && !ownNow.orElseThrow().contains(name)) {
                markers.lost().add(name);
            }
        }
        return markers;
    }

    /** Returns the open transactions of one producer in each partition whose leader answers. */
    private static Map<String, List<ProducerState>> open(
            ClusterNodes nodes, List<PartitionState> partitions, long producerId) {
        Map<String, List<ProducerState>> open = TransactionInspection.open(nodes, partitions);
        open.replaceAll((name, all) -> all.stream()
                .filter(producer -> producer.producerId() == producerId)
                .toList());
        return open;
    }

    /** Returns false only if the files of all replicas show that the producer has no record in the partition. */
    private static boolean mayHaveWritten(ClusterNodes nodes, long producerId, PartitionState state) {
        PartitionInspection logs = new PartitionInspection(nodes, new TopicPartition(state.topic(), state.partition()));
        for (int id : state.replicaIds()) {
            if (!nodes.has(id)
                    || !nodes.broker(id).hasFiles()
                    || !logs.on(id, state)
                            .forEachBatchWhile((batch, outcome) -> batch.producerId() != producerId
                                    || batch.isControl()
                                    || batch.recordCount() == 0)) {
                return true;
            }
        }
        return false;
    }
}
