package io.tidemark.internal.content.records;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.tidemark.broker.record.LogRecord;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.internal.support.text.RecordText;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TransactionOutcome;
import org.jspecify.annotations.Nullable;

/** Copies records out of the buffers of their batches, and reads their keys and values as texts. */
public final class ReplicaRecords {
    private ReplicaRecords() {}

    /** Returns a copy of a record of a batch. Its transaction, if it has one, counts as open. */
    public static ReplicaRecord of(RecordBatch batch, LogRecord record) {
        ReplicaRecord copy = new ReplicaRecord(
                record.offset(),
                batch.partitionLeaderEpoch(),
                record.timestamp(),
                batch.producerId(),
                batch.producerEpoch(),
                bytes(record.key()),
                bytes(record.value()),
                record.headers().stream()
                        .map(header -> new ReplicaRecord.Header(header.key(), header.value()))
                        .toList());
        return batch.isTransactional() ? copy.withOutcome(TransactionOutcome.OPEN) : copy;
    }

    /** Returns the {@linkplain RecordText exact text} of the key, or its JSON if the schema registry decodes it. */
    public static @Nullable String exactKey(ReplicaRecord record) {
        return RecordText.exact(record.key(), record.keyText());
    }

    /** Returns the {@linkplain RecordText exact text} of the value, or its JSON if the schema registry decodes it. */
    public static @Nullable String exactValue(ReplicaRecord record) {
        return RecordText.exact(record.value(), record.valueText());
    }

    private static byte @Nullable [] bytes(@Nullable ByteBuf buffer) {
        return buffer == null ? null : ByteBufUtil.getBytes(buffer);
    }
}
