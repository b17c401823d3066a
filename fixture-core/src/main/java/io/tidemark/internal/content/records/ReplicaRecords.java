package io.tidemark.internal.content.records;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.tidemark.broker.record.LogRecord;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.internal.support.text.RecordText;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TransactionOutcome;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Copies records out of the buffers of their batches, and reads their keys and values as texts. */
public final class ReplicaRecords {
    private final int leaderEpoch;
    private final long producerId;
    private final short producerEpoch;
    private final TransactionOutcome outcome;

    /** Prepares to copy the records of a batch, so that its header is read only once. */
    public ReplicaRecords(RecordBatch batch, TransactionOutcome outcome) {
        this.leaderEpoch = batch.partitionLeaderEpoch();
        this.producerId = batch.producerId();
        this.producerEpoch = batch.producerEpoch();
        this.outcome = outcome;
    }

    /** Returns a copy of a record of a batch. Its transaction, if it has one, counts as open. */
    public static ReplicaRecord of(RecordBatch batch, LogRecord record) {
        return new ReplicaRecords(batch, batch.isTransactional() ? TransactionOutcome.OPEN : TransactionOutcome.PLAIN)
                .copy(record);
    }

    public ReplicaRecord copy(LogRecord record) {
        return copy(record, bytes(record.value()));
    }

    /** Returns a copy whose value is null. */
    public ReplicaRecord withoutValue(LogRecord record) {
        return copy(record, null);
    }

    private ReplicaRecord copy(LogRecord record, byte @Nullable [] value) {
        return new ReplicaRecord(
                        record.offset(),
                        leaderEpoch,
                        record.timestamp(),
                        producerId,
                        producerEpoch,
                        bytes(record.key()),
                        value,
                        headers(record.headers()))
                .withOutcome(outcome);
    }

    private static List<ReplicaRecord.Header> headers(List<LogRecord.Header> headers) {
        if (headers.isEmpty()) {
            return List.of();
        }
        ReplicaRecord.Header[] copies = new ReplicaRecord.Header[headers.size()];
        for (int i = 0; i < copies.length; i++) {
            copies[i] = new ReplicaRecord.Header(
                    headers.get(i).key(), headers.get(i).value());
        }
        return List.of(copies);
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
