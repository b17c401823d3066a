package io.tidemark.broker.log;

import io.tidemark.broker.log.producer.ProducerState;

/**
 * The result of an append.
 *
 * @param firstOffset the offset of the first record; for a duplicate batch, the offset of the original
 * @param lastOffset the offset of the last record; {@code firstOffset - 1} if there was nothing to append
 * @param logAppendTimeMs the timestamp that the broker gave the records; -1 if they keep their producer's timestamps,
 *     and for a duplicate batch
 * @param logStartOffset the log start offset after the append
 * @param maxTimestamp the greatest timestamp among the records, -1 for none
 * @param sizeInBytes the bytes appended; 0 for a duplicate batch
 * @param duplicate true if an idempotent producer sent a batch again; nothing was appended
 */
public record AppendResult(
        long firstOffset,
        long lastOffset,
        long logAppendTimeMs,
        long logStartOffset,
        long maxTimestamp,
        int sizeInBytes,
        boolean duplicate) {
    /** As Kafka does, reports the timestamp of the original as log append time, also with {@code CreateTime}. */
    static AppendResult ofDuplicate(ProducerState.Batch original, long logStartOffset) {
        return new AppendResult(
                original.baseOffset(),
                original.lastOffset(),
                original.timestamp(),
                logStartOffset,
                original.timestamp(),
                0,
                true);
    }
}
