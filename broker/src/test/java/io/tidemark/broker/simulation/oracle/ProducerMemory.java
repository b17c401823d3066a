package io.tidemark.broker.simulation.oracle;

import io.tidemark.broker.log.PartitionLog;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.replication.HostedPartition;
import java.io.IOException;
import java.util.BitSet;

/**
 * The batches that the producer state of one replica need not reflect.
 *
 * <p>A replica forgets no producer when it removes a batch (Kafka's {@code
 * ProducerStateManager.onLogStartOffsetIncremented} and {@code Cleaner.cleanSegments}). It only lacks the batches that it
 * has never copied, and those that it no longer had when it rebuilt the state: after it has opened, moved or truncated its
 * log ({@code UnifiedLog.rebuildProducerState}, {@code ProducerStateManager.truncateFullyAndStartAt}).
 */
final class ProducerMemory {
    private final BitSet lacking = new BitSet();

    /** The offset of the snapshot from which the state was rebuilt is not above this one. */
    private long snapshotOffset;

    private long startOffset;
    private int latestEpoch = -1;

    boolean mayLack(long offset) {
        return lacking.get((int) offset);
    }

    /**
     * Returns whether the retry of a batch may not be recognized. A snapshot has only the last batch of each producer
     * (Kafka's {@code ProducerStateManager.writeSnapshot}).
     */
    boolean mayMissRetry(long offset) {
        return mayLack(offset) || mayComeFromSnapshot(offset);
    }

    boolean mayComeFromSnapshot(long offset) {
        return offset < snapshotOffset;
    }

    /**
     * Notes what an event has done to a replica. Returns whether its log start offset has risen.
     *
     * @param seen the replica before the event, except for its {@link CompactionOracle}
     */
    boolean look(PartitionModel model, PartitionModel.Seen seen, HostedPartition replica) throws IOException {
        PartitionLog log = replica.log();
        boolean isRebuilt = seen.replica != replica
                || seen.log != log
                || log.logEndOffset() < seen.endOffset
                || log.localStartOffset() > seen.endOffset
                || isRestartedAtItsEnd(model, seen, replica);
        if (isRebuilt) {
            snapshotOffset = log.logEndOffset();
            lacking.set(0, (int) Math.max(startOffset, log.logStartOffset()));
            if (log.config().tiered()) {
                // The snapshot may be that of another replica (Kafka's TierStateMachine.buildProducerSnapshotFile).
                model.seen.values().forEach(other -> lacking.or(other.producers.lacking));
            }
        }
        if (seen.compaction != null && (isRebuilt || log.logEndOffset() > seen.endOffset)) {
            lacking.or(seen.compaction.withoutBatch(isRebuilt ? 0 : seen.endOffset));
        }
        boolean hasRisen = log.logStartOffset() > startOffset;
        if (hasRisen && keepsDivergedEnd(model, seen, replica)) {
            model.isForked = true;
        }
        startOffset = log.logStartOffset();
        latestEpoch = log.latestEpoch().orElse(-1);
        return hasRisen;
    }

    /**
     * Returns whether a follower keeps the producer state of records that its leader never had. The leader's epochs show no
     * divergence for a log that ends just where the leader's starts. Kafka does the same, see {@code known.txt} of the stored
     * sequences.
     */
    private boolean keepsDivergedEnd(PartitionModel model, PartitionModel.Seen seen, HostedPartition replica) {
        long end = seen.endOffset;
        return !replica.isLeader()
                && replica.logStartOffset() == end
                && seen.highWatermark < end
                && model.isOfOtherEpoch((int) end - 1, latestEpoch);
    }

    /** Returns whether a follower has started anew, because its log ended within the first batch of its leader's. */
    private static boolean isRestartedAtItsEnd(PartitionModel model, PartitionModel.Seen seen, HostedPartition replica)
            throws IOException {
        long end = seen.endOffset;
        if (end == 0 || replica.logStartOffset() != end || replica.isLeader() || replica.isOffline()) {
            return false;
        }
        return replica.logEndOffset() > end
                && new RecordBatch(model.archive.read(replica, end, Long.MAX_VALUE), 0).baseOffset() < end;
    }
}
