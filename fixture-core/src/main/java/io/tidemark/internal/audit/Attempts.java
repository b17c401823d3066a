package io.tidemark.internal.audit;

import io.tidemark.broker.record.RecordBatch;
import io.tidemark.internal.nodes.account.Write;
import io.tidemark.state.ReplicaRecord;
import java.nio.ByteBuffer;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Tells which writes are attempts of the same batch, and which records are equal. */
public final class Attempts {
    private Attempts() {}

    /** Returns what is equal for all attempts of a batch. An idempotent producer may give it a new epoch, which changes its checksum. */
    public static List<Object> batchOf(Write write) {
        RecordBatch batch = write.batch();
        return List.of(
                write.clientId(),
                write.partition(),
                batch.baseTimestamp(),
                batch.sizeInBytes(),
                batch.hasProducerId()
                        ? write.head()
                                .slice(
                                        RecordBatch.HEADER_BYTES,
                                        write.head().readableBytes() - RecordBatch.HEADER_BYTES)
                        : batch.crc());
    }

    /** Returns the first attempt of each write that is a retry. An equal batch after an acknowledged one is a new batch. */
    public static IdentityHashMap<Write, Write> retriesIn(List<Write> writes) {
        IdentityHashMap<Write, Write> retries = new IdentityHashMap<>();
        OpenBatches open = new OpenBatches();
        for (Write write : writes) {
            boolean isOver = write.isAcknowledged() || write.acks() == 0;
            Write first = isOver ? open.remove(write) : open.add(write);
            if (first != null) {
                retries.put(write, first);
            }
        }
        return retries;
    }

    /** Returns the content of the first record, and nothing if the account does not have that record. */
    static Optional<List<Object>> contentOf(Write write) {
        return write.records().stream().findFirst().map(Attempts::contentOf);
    }

    static List<Object> contentOf(ReplicaRecord record) {
        return List.of(bytesOf(record.key()), bytesOf(record.value()));
    }

    static Optional<ByteBuffer> bytesOf(byte @Nullable [] bytes) {
        return Optional.ofNullable(bytes).map(ByteBuffer::wrap);
    }
}
