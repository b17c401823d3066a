package io.tidemark.broker.replication;

import io.tidemark.broker.log.BatchSlice;
import io.tidemark.broker.log.index.AbortedTransaction;
import io.tidemark.broker.partition.LeaderEpochEnd;
import io.tidemark.broker.protocol.ErrorCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of reading from a replica.
 *
 * @param error NONE, or the reason why nothing was read
 * @param highWatermark the replica's high watermark, or -1 after an error
 * @param lastStableOffset the replica's last stable offset, or -1 after an error
 * @param logStartOffset the replica's log start offset, or -1 after an error
 * @param records the batches; null after an error, or if the consumer has to read from another replica
 * @param abortedTransactions the aborted transactions with records in the batches, for a read_committed consumer
 * @param divergingEpoch the point at which the follower's log diverges from this one, or null if it does not
 */
public record PartitionRead(
        ErrorCode error,
        long highWatermark,
        long lastStableOffset,
        long logStartOffset,
        @Nullable BatchSlice records,
        List<AbortedTransaction> abortedTransactions,
        @Nullable LeaderEpochEnd divergingEpoch) {
    public static PartitionRead failed(ErrorCode error) {
        return new PartitionRead(error, -1, -1, -1, null, List.of(), null);
    }

    /** Returns the size of the batches in bytes. */
    public int sizeInBytes() {
        return records == null ? 0 : records.sizeInBytes();
    }
}
