package io.tidemark.broker.log;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.record.CorruptBatchException;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.RecordBatches;
import io.tidemark.broker.types.TopicPartition;
import java.util.ArrayList;
import java.util.List;

/**
 * The batches that a follower appends out of a fetch response.
 *
 * @param batches complete and valid batches, ordered by offset
 * @param sizeInBytes their total size, counted from the start of the response's records
 */
record ReplicatedBatches(List<RecordBatch> batches, int sizeInBytes) {
    /**
     * Selects the batches to append.
     *
     * @param leaderEpoch the epoch of the leader that was fetched from; the first batch with a later epoch ends the
     *     selection
     * @param logEndOffset the follower's log end offset
     * @param logIsEmpty whether the follower's log has no batch from its start offset on
     * @throws CorruptBatchException if a batch is damaged or out of order
     */
    static ReplicatedBatches take(
            TopicPartition partition, ByteBuf sent, int leaderEpoch, long logEndOffset, boolean logIsEmpty) {
        List<RecordBatch> taken = new ArrayList<>();
        int bytes = 0;
        long least = logEndOffset;
        for (RecordBatch batch : RecordBatches.of(sent)) {
            if (batch.partitionLeaderEpoch() > leaderEpoch) {
                break;
            }
            // After DeleteRecords, the start offset of an empty log may be inside the leader's first batch
            // (KAFKA-6975).
            boolean mayStraddle = logIsEmpty && taken.isEmpty();
            if (batch.baseOffset() < least && !(mayStraddle && batch.lastOffset() >= least)) {
                throw new CorruptBatchException("Leader of " + partition + " sent a batch at offset "
                        + batch.baseOffset() + "; expected " + least + " or above");
            }
            if (batch.lastOffsetDelta() < 0 || !batch.isValid()) {
                throw new CorruptBatchException("Leader of " + partition + " sent a damaged batch at offset "
                        + batch.baseOffset() + ": checksum " + Integer.toHexString(batch.crc())
                        + ", last offset delta " + batch.lastOffsetDelta() + ", " + batch.sizeInBytes() + " bytes");
            }
            taken.add(batch);
            bytes += batch.sizeInBytes();
            least = batch.nextOffset();
        }
        return new ReplicatedBatches(taken, bytes);
    }

    boolean startsBelow(long offset) {
        return !batches.isEmpty() && batches.getFirst().baseOffset() < offset;
    }
}
