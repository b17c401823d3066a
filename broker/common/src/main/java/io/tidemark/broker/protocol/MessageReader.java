package io.tidemark.broker.protocol;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.types.Uuid;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads Kafka's primitive types from a buffer and advances its reader index. Each method takes the name of the field,
 * for the message of the {@link InvalidMessageException} that it throws if the remaining bytes are invalid. Every
 * length is checked against the remaining bytes before memory is allocated. As in Kafka, any negative length means
 * null.
 */
@org.jetbrains.annotations.ApiStatus.Internal
public final class MessageReader {
    /** The default value of a bytes field. */
    public static final byte[] EMPTY_BYTES = new byte[0];

    private static final int MAX_INITIAL_CAPACITY = 1024;
    private static final int MAX_VARINT_BYTES = 5;
    private static final int MAX_VARLONG_BYTES = 10;

    private final ByteBuf buffer;
    private final int start;
    private long maxElements = Long.MAX_VALUE;
    private long elements;

    /** Creates a reader that starts at the buffer's reader index. It does not retain the buffer. */
    public MessageReader(ByteBuf buffer) {
        this.buffer = buffer;
        this.start = buffer.readerIndex();
    }

    /**
     * Creates a list for a number of elements. Its initial capacity is limited, so that a large count in the input
     * does not allocate memory.
     */
    public static <T> List<T> newList(int count) {
        return new ArrayList<>(Math.min(count, MAX_INITIAL_CAPACITY));
    }

    /** Limits the elements of all arrays together, because an element of two bytes becomes objects of a hundred. */
    void limitElements(int max) {
        maxElements = max;
    }

    /** Returns the number of bytes read so far. */
    public int position() {
        return buffer.readerIndex() - start;
    }

    /** Returns the number of remaining bytes. */
    public int remaining() {
        return buffer.readableBytes();
    }

    public boolean readBoolean(String field) {
        return readByte(field) != 0;
    }

    public byte readByte(String field) {
        require(field, 1);
        return buffer.readByte();
    }

    public short readShort(String field) {
        require(field, 2);
        return buffer.readShort();
    }

    /** Returns the value at an offset from the current position, in bytes, without advancing. */
    public short peekShort(int ahead, String field) {
        require(field, ahead + 2);
        return buffer.getShort(buffer.readerIndex() + ahead);
    }

    public int readUnsignedShort(String field) {
        require(field, 2);
        return buffer.readUnsignedShort();
    }

    public int readInt(String field) {
        require(field, 4);
        return buffer.readInt();
    }

    public long readUnsignedInt(String field) {
        require(field, 4);
        return buffer.readUnsignedInt();
    }

    public long readLong(String field) {
        require(field, 8);
        return buffer.readLong();
    }

    public double readDouble(String field) {
        require(field, 8);
        return buffer.readDouble();
    }

    public Uuid readUuid(String field) {
        require(field, 16);
        long mostSignificantBits = buffer.readLong();
        long leastSignificantBits = buffer.readLong();
        return mostSignificantBits == 0 && leastSignificantBits == 0
                ? Uuid.ZERO
                : new Uuid(mostSignificantBits, leastSignificantBits);
    }

    /**
     * Reads an unsigned varint: seven bits per byte, lowest bits first. Values above 2^31-1 are returned as negative
     * numbers.
     */
    public int readUnsignedVarint(String field) {
        int value = 0;
        for (int i = 0; i < MAX_VARINT_BYTES; i++) {
            byte next = readByte(field);
            value |= (next & 0x7f) << (7 * i);
            if (next >= 0) {
                return value;
            }
        }
        throw unexpected(field, position() - MAX_VARINT_BYTES, "a varint of up to 5 bytes", "a longer one");
    }

    /** Reads a zig-zag varint, as used in records. */
    public int readVarint(String field) {
        return ZigZag.decode(readUnsignedVarint(field));
    }

    /** Reads a zig-zag varint of up to 64 bits, as used in records. */
    public long readVarlong(String field) {
        long raw = 0;
        for (int i = 0; i < MAX_VARLONG_BYTES; i++) {
            byte next = readByte(field);
            raw |= (next & 0x7fL) << (7 * i);
            if (next >= 0) {
                return ZigZag.decode(raw);
            }
        }
        throw unexpected(field, position() - MAX_VARLONG_BYTES, "a varlong of up to 10 bytes", "a longer one");
    }

    public String readString(String field, boolean flexible) {
        String value = readNullableString(field, flexible);
        if (value == null) {
            throw nullValue(field, "a string");
        }
        return value;
    }

    /** Reads a string. Bytes that are not valid UTF-8 become replacement characters, as in Kafka. */
    public @Nullable String readNullableString(String field, boolean flexible) {
        int length = flexible ? readUnsignedVarint(field) - 1 : readShort(field);
        if (length < 0) {
            return null;
        }
        requireLength(field, length);
        String value = buffer.toString(buffer.readerIndex(), length, StandardCharsets.UTF_8);
        buffer.skipBytes(length);
        return value;
    }

    public byte[] readBytes(String field, boolean flexible) {
        byte[] value = readNullableBytes(field, flexible);
        if (value == null) {
            throw nullValue(field, "bytes");
        }
        return value;
    }

    /** Reads a length and copies as many bytes. */
    public byte @Nullable [] readNullableBytes(String field, boolean flexible) {
        int length = readLength(field, flexible);
        if (length < 0) {
            return null;
        }
        if (length == 0) {
            return EMPTY_BYTES;
        }
        byte[] value = new byte[length];
        buffer.readBytes(value);
        return value;
    }

    public Records readRecords(String field, boolean flexible) {
        Records value = readNullableRecords(field, flexible);
        if (value == null) {
            throw nullValue(field, "records");
        }
        return value;
    }

    /** Reads records as a view of the buffer, which is valid as long as the buffer is. */
    public @Nullable Records readNullableRecords(String field, boolean flexible) {
        int length = readLength(field, flexible);
        return length < 0 ? null : new BufferRecords(buffer.readSlice(length));
    }

    private int readLength(String field, boolean flexible) {
        int length = flexible ? readUnsignedVarint(field) - 1 : readInt(field);
        if (length >= 0) {
            requireLength(field, length);
        }
        return length;
    }

    /**
     * Reads the number of elements of an array.
     *
     * @param leastElementBytes the minimum size of an element
     * @return the count, or -1 for null if the array is nullable
     */
    public int readArrayCount(String field, boolean flexible, boolean nullable, int leastElementBytes) {
        int at = position();
        int count = flexible ? readUnsignedVarint(field) - 1 : readInt(field);
        if (count < 0) {
            if (nullable) {
                return -1;
            }
            throw unexpected(field, at, "an array", "null");
        }
        if ((long) count * leastElementBytes > remaining()) {
            throw unexpected(
                    field,
                    at,
                    "a count of at most " + remaining() / leastElementBytes + ", each element having "
                            + leastElementBytes + " bytes or more of the " + remaining() + " left",
                    Integer.toString(count));
        }
        elements += count;
        if (elements > maxElements) {
            throw unexpected(field, at, "at most " + maxElements + " elements in all arrays", Long.toString(elements));
        }
        return count;
    }

    /** Reads whether a nullable struct is present. */
    public boolean readIsPresent(String field) {
        return readByte(field) >= 0;
    }

    /** Reads whether a nullable struct is present in a tagged field, for which Kafka uses a different marker. */
    public boolean readTaggedIsPresent(String field) {
        return readUnsignedVarint(field) > 0;
    }

    /** Reads the number of tagged fields at the end of a struct. */
    public int readTagCount(String struct) {
        int at = position();
        int count = readUnsignedVarint(struct);
        // Each tagged field has at least one byte for its tag and one for its size.
        if (count < 0 || count * 2L > remaining()) {
            throw unexpected(
                    struct,
                    at,
                    "a count of tagged fields of at most " + remaining() / 2 + " for the " + remaining()
                            + " bytes left",
                    Integer.toString(count));
        }
        return count;
    }

    public int readTag(String struct) {
        return readUnsignedVarint(struct);
    }

    /** Reads the size of a tagged field and returns the position at which the field ends. */
    public int readTagEnd(String struct) {
        int size = readUnsignedVarint(struct);
        requireLength(struct, size);
        return position() + size;
    }

    /** Skips the rest of a tagged field, up to the position from {@link #readTagEnd}. */
    public void skipTo(int tagEnd) {
        buffer.readerIndex(start + tagEnd);
    }

    /** Checks that a tagged field had the size that was given in front of it. */
    public void expectTagEnd(String field, int tagEnd) {
        if (position() != tagEnd) {
            throw unexpected(field, position(), "the tagged field to end at byte " + tagEnd, "another end");
        }
    }

    /** Skips the tagged fields of a struct that does not define any. */
    public void skipTaggedFields(String struct) {
        int count = readTagCount(struct);
        for (int i = 0; i < count; i++) {
            readTag(struct);
            skipTo(readTagEnd(struct));
        }
    }

    private void requireLength(String field, int length) {
        if (length < 0) {
            throw unexpected(field, position(), "a length of 0 or more", Integer.toString(length));
        }
        require(field, length);
    }

    private void require(String field, int length) {
        if (buffer.readableBytes() < length) {
            throw unexpected(field, position(), length + " bytes", remaining() + " left");
        }
    }

    private InvalidMessageException nullValue(String field, String expected) {
        return unexpected(field, position(), expected, "null");
    }

    private static InvalidMessageException unexpected(String field, int position, String expected, String actual) {
        return InvalidMessageException.unexpected(field, position, expected, actual);
    }
}
