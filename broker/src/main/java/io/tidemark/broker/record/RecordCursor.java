package io.tidemark.broker.record;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.tidemark.broker.protocol.ZigZag;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the decompressed records of a batch without creating an object for each. Every length is checked
 * against the remaining bytes.
 *
 * <pre>
 * varint   length of the record after this field
 * int8     attributes, unused
 * varlong  timestamp, relative to the batch's base timestamp
 * varint   offset, relative to the batch's base offset
 * varint   length of the key, -1 for null (like Kafka, any negative length is accepted as null), and the key
 * varint   length of the value, -1 for null, and the value
 * varint   number of headers, and for each: length of the name, the name, length of the value or -1, and the value
 * </pre>
 */
final class RecordCursor {
    /** The smallest header: an empty name and an empty value. */
    private static final int MIN_HEADER_BYTES = 2;

    private final ByteBuf in;

    /** The buffer's array, if it has one. Reading the buffer would check its reference count for each byte. */
    private final byte @Nullable [] array;

    private final int arrayOffset;
    private final int count;

    /** The index of the next byte. */
    private int at;

    /** The index at which reads must stop: the end of the current record, or of all. */
    private int limit;

    private int walked;

    private long timestampDelta;
    private int offsetDelta;
    private int keyIndex;
    private int keyLength;
    private int valueIndex;
    private int valueLength;
    private int headerCount;
    private int headersIndex;

    /**
     * @param in the records' bytes, which must not be released while the cursor is in use
     * @param count the number of records according to the batch's header
     */
    RecordCursor(ByteBuf in, int count) {
        this.in = in;
        this.array = in.hasArray() ? in.array() : null;
        this.arrayOffset = in.hasArray() ? in.arrayOffset() : 0;
        this.count = count;
        this.at = in.readerIndex();
        this.limit = in.writerIndex();
    }

    boolean hasNext() {
        return walked < count;
    }

    /** Returns whether the next record is complete, if only the first bytes of a batch were read. */
    boolean isNextWhole() {
        int start = at;
        try {
            return readInt() <= bytesLeft();
        } catch (CorruptBatchException e) {
            return false;
        } finally {
            at = start;
        }
    }

    /**
     * Moves to the next record.
     *
     * @throws CorruptBatchException if it is incomplete or its lengths are inconsistent
     */
    void next() {
        int length = readInt();
        if (length < 0 || length > bytesLeft()) {
            throw corrupt("has length " + length + "; expected 0 to the " + bytesLeft() + " bytes left");
        }
        if (length == 0) {
            throw corrupt("is shorter than its fields");
        }
        int endOfAll = limit;
        limit = at + length;
        try {
            readFields();
        } finally {
            limit = endOfAll;
        }
        walked++;
    }

    private void readFields() {
        at++;
        timestampDelta = readLong();
        offsetDelta = readInt();
        keyLength = skipBytes("key");
        keyIndex = at - keyLength;
        valueLength = skipBytes("value");
        valueIndex = at - valueLength;
        headerCount = readInt();
        if (headerCount < 0 || headerCount > bytesLeft() / MIN_HEADER_BYTES) {
            throw corrupt("claims " + headerCount + " headers, in " + bytesLeft() + " bytes");
        }
        headersIndex = at;
        for (int i = 0; i < headerCount; i++) {
            if (skipBytes("header name") < 0) {
                throw corrupt("has a header without a name");
            }
            skipBytes("header value");
        }
        if (bytesLeft() > 0) {
            throw corrupt("has " + bytesLeft() + " bytes after its last field");
        }
    }

    /** Skips a length and as many bytes. Returns the length, or -1 for null. */
    private int skipBytes(String what) {
        int length = readInt();
        if (length > bytesLeft()) {
            throw corrupt(
                    "has a " + what + " of length " + length + "; expected at most the " + bytesLeft() + " bytes left");
        }
        at += Math.max(length, 0);
        return Math.max(length, -1);
    }

    private int readInt() {
        return ZigZag.decode((int) readUnsigned(VarInts.MAX_INT_BITS));
    }

    private long readLong() {
        return ZigZag.decode(readUnsigned(VarInts.MAX_LONG_BITS));
    }

    private long readUnsigned(int maxBits) {
        long value = 0;
        for (int shift = 0; shift < maxBits && at < limit; shift += 7) {
            byte next = array != null ? array[arrayOffset + at] : in.getByte(at);
            at++;
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new CorruptBatchException("Number at byte " + at + " of a batch's records is invalid; expected at most "
                + maxBits / 7 + " bytes");
    }

    private CorruptBatchException corrupt(String problem) {
        return new CorruptBatchException("Record " + walked + " of a batch " + problem);
    }

    /** Returns the number of bytes after the last record. */
    int bytesLeft() {
        return limit - at;
    }

    long timestampDelta() {
        return timestampDelta;
    }

    int offsetDelta() {
        return offsetDelta;
    }

    boolean hasKey() {
        return keyLength >= 0;
    }

    @Nullable
    ByteBuf key() {
        return keyLength < 0 ? null : in.slice(keyIndex, keyLength);
    }

    @Nullable
    ByteBuf value() {
        return valueLength < 0 ? null : in.slice(valueIndex, valueLength);
    }

    List<LogRecord.Header> headers() {
        if (headerCount == 0) {
            return List.of();
        }
        List<LogRecord.Header> headers = new ArrayList<>(headerCount);
        int end = at;
        at = headersIndex;
        for (int i = 0; i < headerCount; i++) {
            int nameLength = skipBytes("header name");
            String name = in.toString(at - nameLength, nameLength, StandardCharsets.UTF_8);
            int length = skipBytes("header value");
            headers.add(new LogRecord.Header(name, length < 0 ? null : ByteBufUtil.getBytes(in, at - length, length)));
        }
        at = end;
        return headers;
    }
}
