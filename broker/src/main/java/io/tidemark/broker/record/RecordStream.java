package io.tidemark.broker.record;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.protocol.ZigZag;
import java.io.InputStream;

/**
 * Reads the fields that validation needs from a compressed batch's records while they are decompressed. Skips keys,
 * values and headers, so that it uses a few kilobytes of memory regardless of the batch's size. {@link RecordCursor}
 * documents the layout of a record.
 */
final class RecordStream implements AutoCloseable {
    private static final int WINDOW_BYTES = 16 * 1024;
    private static final int END = -1;

    private final CompressionType type;
    private final InputStream in;
    private final byte[] window = new byte[WINDOW_BYTES];
    private final int maxRecordBytes;
    private int position;
    private int limit;
    private long readBytes;

    private long timestampDelta;
    private int offsetDelta;
    private boolean hasKey;
    private boolean isLengthRight;

    /**
     * @param maxRecordBytes the greatest size of a record after decompression
     * @throws UndecodableRecordsException if the bytes are not valid for this compression type
     * @throws CodecMissingException if the codec's library is not on the class path
     */
    RecordStream(CompressionType type, ByteBuf compressed, int maxRecordBytes) {
        this.type = type;
        this.in = Codec.open(type, compressed);
        this.maxRecordBytes = maxRecordBytes;
    }

    /**
     * Moves to the next record.
     *
     * @throws CorruptBatchException if there is none, or it is invalid
     */
    void next() {
        int length = readInt();
        if (length < 0 || length > maxRecordBytes) {
            throw new CorruptBatchException("A record of a batch has " + length + " bytes; expected 0 to "
                    + maxRecordBytes + " (max.decompressed.message.bytes)");
        }
        long end = readBytes - (limit - position) + length;
        readByte();
        timestampDelta = readLong();
        offsetDelta = readInt();
        hasKey = skipBytes(readInt());
        skipBytes(readInt());
        int headers = readInt();
        if (headers < 0) {
            throw new CorruptBatchException("A record of a batch has " + headers + " headers; expected 0 or more");
        }
        for (int i = 0; i < headers; i++) {
            if (!skipBytes(readInt())) {
                throw new CorruptBatchException("A record of a batch has a header without a name");
            }
            skipBytes(readInt());
        }
        isLengthRight = readBytes - (limit - position) == end;
    }

    long timestampDelta() {
        return timestampDelta;
    }

    int offsetDelta() {
        return offsetDelta;
    }

    boolean hasKey() {
        return hasKey;
    }

    /** Returns whether the record's length field is correct. Kafka's validation accepts a wrong one. */
    boolean isLengthRight() {
        return isLengthRight;
    }

    /** Returns whether all bytes were read. */
    boolean isAtEnd() {
        return position == limit && !fill();
    }

    private boolean skipBytes(int count) {
        int left = Math.max(count, 0);
        while (left > limit - position) {
            left -= limit - position;
            if (!fill()) {
                throw new CorruptBatchException("The records of a batch end " + left + " bytes too early");
            }
        }
        position += left;
        return count >= 0;
    }

    private int readInt() {
        return ZigZag.decode((int) readUnsigned(VarInts.MAX_INT_BITS));
    }

    private long readLong() {
        return ZigZag.decode(readUnsigned(VarInts.MAX_LONG_BITS));
    }

    private long readUnsigned(int maxBits) {
        long value = 0;
        for (int shift = 0; shift < maxBits; shift += 7) {
            byte next = readByte();
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new CorruptBatchException(
                "A varint in the records of a batch is too long; expected at most " + maxBits / 7 + " bytes");
    }

    private byte readByte() {
        if (position == limit && !fill()) {
            throw new CorruptBatchException("A batch has fewer records than its header says");
        }
        return window[position++];
    }

    private boolean fill() {
        int count;
        do {
            count = Codec.read(type, in, window);
        } while (count == 0);
        position = 0;
        limit = Math.max(count, 0);
        readBytes += limit;
        if (readBytes > Integer.MAX_VALUE) {
            // No client can write such a batch, and reading it would block a node for seconds.
            throw new CorruptBatchException("The records of a batch have more than 2 GiB after decompression");
        }
        return count != END;
    }

    @Override
    public void close() {
        Codec.close(in);
    }
}
