package io.tidemark.internal.observe.inspection;

import io.tidemark.broker.types.ReplicaSnapshot;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.content.files.ReplicaFiles;
import io.tidemark.internal.nodes.control.ClusterControl;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.state.NodeState;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaState;
import io.tidemark.state.TransactionOutcome;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Finds the committed records above the high watermark of a new leader. A follower learns the high watermark one fetch late.
 * After its election, a fault can keep it at that value, below records that were acknowledged with acks=all. These are the
 * records of earlier leader epochs that every replica of the ISR and the ELR has.
 */
final class InheritedRecords {
    private InheritedRecords() {}

    /** Returns the state with a high watermark and a last stable offset that include such records. */
    static PartitionState committedIn(PartitionState state, ClusterNodes nodes, ClusterControl control) {
        if (state.leaderEpoch() == 0 || state.highWatermark().isEmpty()) {
            return state;
        }
        long highWatermark = state.highWatermark().getAsLong();
        List<Integer> complete = Stream.concat(state.isr().stream(), state.elr().stream())
                .filter(nodes::has)
                .toList();
        long end = complete.stream()
                .flatMapToLong(id -> state.logEndOffset(id).stream())
                .min()
                .orElse(0);
        int leader = state.leader().orElseThrow();
        PartitionInspection logs = new PartitionInspection(nodes, new TopicPartition(state.topic(), state.partition()));
        if (end > highWatermark) {
            end = Math.min(
                    end,
                    PartitionInspection.endBeforeLeaderEpoch(
                            logs.on(leader, state).from(highWatermark), state.leaderEpoch()));
        }
        for (int id : complete) {
            if (end > highWatermark
                    && state.logEndOffset(id).isEmpty()
                    && nodes.broker(id).state() != NodeState.RUNNING) {
                // After a power loss, the files of a broker lack committed records.
                long reported = control.journal()
                        .highWatermarks(logs.partition())
                        .highest(0, Long.MAX_VALUE)
                        .orElse(0);
                end = Math.min(end, Math.max(reported, endOfFiles(nodes.broker(id), logs.partition())));
            }
        }
        if (end <= highWatermark) {
            return state;
        }
        AtomicLong stable = new AtomicLong(end);
        // No transaction is open below the last stable offset, unless the log start offset has pushed that ahead.
        long fromOffset = logs.lastStableOffset(state) > logs.logStartOffset(state) ? logs.lastStableOffset(state) : 0;
        logs.on(leader, state).from(fromOffset).below(end).forEachWhile(record -> {
            if (record.transactionOutcome() == TransactionOutcome.OPEN) {
                stable.set(record.offset());
            }
            return record.transactionOutcome() != TransactionOutcome.OPEN;
        });
        return with(state, end, stable.get());
    }

    private static long endOfFiles(Node broker, TopicPartition partition) {
        AtomicLong end = new AtomicLong();
        ReplicaFiles.forEachIntactBatch(broker.recordsOf(partition), batch -> end.set(batch.nextOffset()));
        return end.get();
    }

    private static PartitionState with(PartitionState state, long highWatermark, long lastStableOffset) {
        List<ReplicaState> replicas = state.replicas().stream()
                .map(replica -> with(replica, highWatermark, lastStableOffset))
                .toList();
        return new PartitionState(
                state.topic(),
                state.partition(),
                state.topicId(),
                state.leader(),
                state.leaderEpoch(),
                state.partitionEpoch(),
                state.isr(),
                state.elr(),
                replicas,
                state.uncleanElection(),
                state.metadataOffset(),
                state.seed());
    }

    private static ReplicaState with(ReplicaState replica, long highWatermark, long lastStableOffset) {
        ReplicaSnapshot log = replica.log();
        if (log == null || !log.isLeader()) {
            return replica;
        }
        return new ReplicaState(
                replica.brokerId(),
                replica.nodeState(),
                new ReplicaSnapshot(
                        log.topicPartition(),
                        log.topicId(),
                        true,
                        log.leaderEpoch(),
                        log.isr(),
                        highWatermark,
                        lastStableOffset,
                        log.logStartOffset(),
                        log.logEndOffset(),
                        log.loading(),
                        log.followerLogEndOffsets(),
                        ReplicaSnapshot.UNKNOWN_RECOVERY_POINT));
    }
}
