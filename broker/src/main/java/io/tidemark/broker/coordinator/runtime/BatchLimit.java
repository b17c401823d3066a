package io.tidemark.broker.coordinator.runtime;

import io.tidemark.broker.coordinator.CoordinatorLog;
import io.tidemark.broker.coordinator.CoordinatorLogException;
import io.tidemark.broker.coordinator.CoordinatorRecord;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.record.CodecMissingException;
import io.tidemark.broker.record.CompressionType;
import io.tidemark.broker.record.RecordBatchBuilder;
import io.tidemark.broker.types.TopicPartition;
import java.util.List;

/**
 * Applies {@code max.message.bytes} to the records of a request.
 *
 * @param compression that with which Kafka would write them. It counts for their size, although they are stored uncompressed
 */
record BatchLimit(CoordinatorLog log, CompressionType compression) {
    void check(TopicPartition partition, int leaderEpoch, List<CoordinatorRecord> records, int plainBytes)
            throws CoordinatorLogException {
        int maxBytes = log.maxBatchBytes(partition, leaderEpoch);
        if (plainBytes > maxBytes && !fitCompressed(records, maxBytes)) {
            throw new CoordinatorLogException(
                    ErrorCode.MESSAGE_TOO_LARGE,
                    "The records of a request have " + plainBytes + " bytes, but a batch of " + partition
                            + " may have " + maxBytes
                            + "; raise max.message.bytes of that topic, or message.max.bytes of the brokers");
        }
    }

    private boolean fitCompressed(List<CoordinatorRecord> records, int maxBytes) {
        RecordBatchBuilder batch = new RecordBatchBuilder().compression(compression);
        records.forEach(record -> batch.add(0, record.keyBytes(), record.valueBytes()));
        try {
            return batch.build().readableBytes() <= maxBytes;
        } catch (CodecMissingException e) {
            // The library is optional, and Kafka may accept these records.
            return true;
        }
    }
}
