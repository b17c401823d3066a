package io.tidemark.broker.faults.request;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.protocol.BufferRecords;
import io.tidemark.broker.protocol.Records;
import io.tidemark.broker.protocol.message.FetchResponse.PartitionData;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A record batch in the answer to a fetch. Only these fields of its header are read:
 *
 * <pre>
 * byte   0  base offset (8 bytes)
 * byte   8  length of the batch after this field (4 bytes)
 * byte  23  last offset, relative to the base offset (4 bytes)
 * </pre>
 *
 * @param lastOffset the offset of the last record
 * @param bytes the whole batch
 */
record FetchedBatch(long lastOffset, ByteBuf bytes) {
    static final int LENGTH_AT = 8;
    static final int LAST_OFFSET_DELTA_AT = 23;
    static final int HEADER_BYTES = 61;

    /** Returns the complete batches in a buffer. The last batch in the answer to a fetch may be incomplete. */
    static List<FetchedBatch> in(ByteBuf records) {
        List<FetchedBatch> batches = new ArrayList<>();
        int at = records.readerIndex();
        while (records.writerIndex() - at >= HEADER_BYTES) {
            int sizeInBytes = LENGTH_AT + Integer.BYTES + records.getInt(at + LENGTH_AT);
            if (sizeInBytes < HEADER_BYTES || sizeInBytes > records.writerIndex() - at) {
                break;
            }
            batches.add(new FetchedBatch(
                    records.getLong(at) + records.getInt(at + LAST_OFFSET_DELTA_AT), records.slice(at, sizeInBytes)));
            at += sizeInBytes;
        }
        return batches;
    }

    /** Returns the complete batches that a fetch returns for a partition. */
    static List<FetchedBatch> in(PartitionData partition) {
        return in(partition.records());
    }

    /** Returns the complete batches in a field of a request or an answer. */
    static List<FetchedBatch> in(@Nullable Records records) {
        try {
            return records == null ? List.of() : in(records.toByteBuf());
        } catch (IOException e) {
            throw new UncheckedIOException("Fetched records are gone", e);
        }
    }

    /** Makes a fetch return these batches for a partition. */
    static void replace(PartitionData partition, List<FetchedBatch> batches) {
        partition.setRecords(new BufferRecords(
                Unpooled.copiedBuffer(batches.stream().map(FetchedBatch::bytes).toArray(ByteBuf[]::new))));
    }
}
