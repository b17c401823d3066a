package io.tidemark.internal.nodes.account;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.record.CompressionType;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.content.records.ReplicaRecords;
import io.tidemark.state.ReplicaRecord;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One attempt of a producer to append a batch.
 *
 * @param transactionalId empty for none
 * @param head the first bytes of the batch, at least its header
 * @param error null if the producer has got no answer
 * @param baseOffset -1 unless the write is acknowledged
 */
public record Write(
        When when,
        String clientId,
        int brokerId,
        TopicPartition partition,
        short acks,
        String transactionalId,
        ByteBuf head,
        @Nullable ErrorCode error,
        long baseOffset) {
    public RecordBatch batch() {
        return new RecordBatch(head, 0);
    }

    public boolean isAcknowledged() {
        return error == ErrorCode.NONE && baseOffset >= 0;
    }

    public boolean covers(long offset) {
        return isAcknowledged() && offset >= baseOffset && offset < baseOffset + batch().recordCount();
    }

    /** Returns the first records, as far as the head has them. Their offsets count from 0. */
    public List<ReplicaRecord> records() {
        RecordBatch batch = batch();
        List<ReplicaRecord> records = new ArrayList<>();
        try {
            if (batch.isCompressedWith(CompressionType.NONE)) {
                batch.firstRecords(head.readableBytes())
                        .forEach(record -> records.add(ReplicaRecords.of(batch, record)));
            } else if (batch.isValid() && !batch.isCompressedWith(CompressionType.ZSTD)) {
                // With zstd, a head could expand to more than a hundred megabytes.
                batch.records().forEach(record -> records.add(ReplicaRecords.of(batch, record)));
            }
        } catch (RuntimeException e) {
            // A client may send any bytes. The broker has refused them, and its error tells more.
        }
        return records;
    }

    Write answered(ErrorCode answer, long offset) {
        return new Write(when, clientId, brokerId, partition, acks, transactionalId, head, answer, offset);
    }
}
