package io.tidemark.broker.simulation.transaction;

import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.simulation.transaction.TransactionStateModel.Step;
import io.tidemark.broker.simulation.world.InvariantViolation;
import io.tidemark.broker.types.TopicPartition;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** Checks that a transaction is complete only when each of its partitions has a marker of its own for it (INV-44). */
final class DueMarkers {
    private final Map<TopicPartition, PartitionTransactions> logs;

    /**
     * By transactional id: the partitions that need a marker, with their committed ends at the time of the decision. In
     * version 1, the marker of an earlier transaction may differ only in its offset.
     */
    private final Map<String, Map<TopicPartition, Long>> due = new HashMap<>();

    DueMarkers(Map<TopicPartition, PartitionTransactions> logs) {
        this.logs = logs;
    }

    /**
     * AddOffsetsToTxn may add a partition of a topic that is not created yet, and the coordinator sends no marker to a
     * partition that its metadata lacks (Kafka's {@code TransactionMarkerChannelManager.addTxnMarkersToBrokerQueue}).
     */
    void onPrepared(Step prepared, MetadataImage ofCoordinator) {
        Map<TopicPartition, Long> ends = new HashMap<>();
        for (TopicPartition partition : prepared.partitions()) {
            if (ofCoordinator.topics().partition(partition) != null) {
                PartitionTransactions log = logs.get(partition);
                ends.put(partition, log == null ? 0 : log.end());
            }
        }
        due.put(prepared.id(), ends);
    }

    void onComplete(Step prepared, boolean isCommit, Predicate<TopicPartition> hasLost) {
        for (TopicPartition partition : prepared.partitions()) {
            if (hasLost.test(partition)) {
                continue;
            }
            PartitionTransactions log = logs.get(partition);
            PartitionTransactions.Span open = log == null ? null : log.open(prepared.producerId());
            long marker =
                    log == null ? -1 : log.lastMarkerOffset(prepared.producerId(), prepared.producerEpoch(), isCommit);
            Long least = due.getOrDefault(prepared.id(), Map.of()).get(partition);
            if (open != null || (least != null && marker < least)) {
                throw new InvariantViolation("[INV-44] " + prepared + ", is logged as complete, but " + partition
                        + " has no marker for it" + (open == null ? "" : ": it has " + open));
            }
        }
    }
}
