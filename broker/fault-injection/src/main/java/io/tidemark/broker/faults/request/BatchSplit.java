package io.tidemark.broker.faults.request;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.broker.protocol.MessageWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Splits a batch into the batches that its producer would have written with one record in each. It changes these fields,
 * besides those of {@link FetchedBatch}:
 *
 * <pre>
 * byte  17  CRC-32C of all bytes from the attributes on (4 bytes)
 * byte  35  greatest timestamp (8 bytes)
 * byte  53  sequence of the first record (4 bytes)
 * byte  57  number of records (4 bytes)
 * record    length, attributes, timestamp delta, offset delta, and the rest unchanged
 * </pre>
 */
final class BatchSplit {
    private static final int CRC_AT = 17;
    private static final int ATTRIBUTES_AT = 21;
    private static final int BASE_TIMESTAMP_AT = 27;
    private static final int MAX_TIMESTAMP_AT = 35;
    static final int SEQUENCE_AT = 53;
    private static final int COUNT_AT = 57;
    private static final int COMPRESSION = 0x07;
    private static final int LOG_APPEND_TIME = 0x08;

    private BatchSplit() {}

    /**
     * Returns the parts from an offset on, each of which is built only when it is needed.
     *
     * <p>A batch stays whole if it is compressed, if it is damaged, or if compaction has removed some of its records.
     */
    static Stream<FetchedBatch> of(FetchedBatch batch, long fromOffset) {
        ByteBuf bytes = batch.bytes();
        int count = bytes.getInt(COUNT_AT);
        if (count < 2
                || (bytes.getShort(ATTRIBUTES_AT) & COMPRESSION) != 0
                || count != bytes.getInt(FetchedBatch.LAST_OFFSET_DELTA_AT) + 1
                || crcOf(bytes) != bytes.getInt(CRC_AT)) {
            return Stream.of(batch);
        }
        List<ByteBuf> records = new ArrayList<>();
        int position = FetchedBatch.HEADER_BYTES;
        for (int delta = 0; delta < count; delta++) {
            MessageReader rest = new MessageReader(bytes.slice(position, bytes.readableBytes() - position));
            int length = rest.readVarint("record length");
            records.add(bytes.slice(position + rest.position(), length));
            position += rest.position() + length;
        }
        return IntStream.range(0, count)
                .filter(delta -> bytes.getLong(0) + delta >= fromOffset)
                .mapToObj(delta -> single(bytes, delta, records.get(delta)));
    }

    private static FetchedBatch single(ByteBuf batch, int offsetDelta, ByteBuf record) {
        MessageReader in = new MessageReader(record.slice());
        in.readByte("attributes");
        long timestampDelta = in.readVarlong("timestamp delta");
        int beforeOffset = in.position();
        in.readVarint("offset delta");

        MessageWriter out = new MessageWriter();
        out.writeRaw(batch.slice(0, FetchedBatch.HEADER_BYTES));
        out.writeVarint(beforeOffset + 1 + in.remaining());
        out.writeRaw(record.slice(0, beforeOffset));
        out.writeVarint(0);
        out.writeRaw(record.slice(in.position(), in.remaining()));

        long offset = batch.getLong(0) + offsetDelta;
        ByteBuf single = Unpooled.wrappedBuffer(out.toByteArray());
        single.setLong(0, offset).setInt(FetchedBatch.LAST_OFFSET_DELTA_AT, 0).setInt(COUNT_AT, 1);
        single.setInt(FetchedBatch.LENGTH_AT, single.readableBytes() - FetchedBatch.LENGTH_AT - Integer.BYTES);
        if ((batch.getShort(ATTRIBUTES_AT) & LOG_APPEND_TIME) == 0) {
            single.setLong(MAX_TIMESTAMP_AT, batch.getLong(BASE_TIMESTAMP_AT) + timestampDelta);
        }
        if (batch.getInt(SEQUENCE_AT) >= 0) {
            single.setInt(SEQUENCE_AT, (batch.getInt(SEQUENCE_AT) + offsetDelta) & Integer.MAX_VALUE);
        }
        return new FetchedBatch(offset, single.setInt(CRC_AT, crcOf(single)));
    }

    private static int crcOf(ByteBuf batch) {
        CRC32C crc = new CRC32C();
        crc.update(batch.nioBuffer(ATTRIBUTES_AT, batch.readableBytes() - ATTRIBUTES_AT));
        return (int) crc.getValue();
    }
}
