package io.tidemark.internal.nodes.journal;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/** Reads the fields of one message in the binary format of Protocol Buffers, in the order in which they were written. */
final class ProtobufReader {
    private static final int VARINT = 0;
    private static final int FIXED_64 = 1;
    private static final int LENGTH_DELIMITED = 2;
    private static final int FIXED_32 = 5;

    private final ByteBuffer in;
    private int field;
    private int wireType;

    ProtobufReader(ByteBuffer message) {
        in = message.slice().order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Moves to the next field. Returns false at the end of the message. The value must then be read or skipped. */
    boolean next() {
        if (!in.hasRemaining()) {
            return false;
        }
        int tag = (int) varint();
        field = tag >>> 3;
        wireType = tag & 7;
        return true;
    }

    /** Returns the number of the current field. */
    int field() {
        return field;
    }

    long varint() {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte part = in.get();
            value |= (long) (part & 0x7F) << shift;
            if (part >= 0) {
                return value;
            }
        }
        throw new IllegalArgumentException("A number in a Protocol Buffers message has more than 10 bytes");
    }

    long fixed64() {
        return in.getLong();
    }

    String text() {
        return StandardCharsets.UTF_8.decode(bytes()).toString();
    }

    ProtobufReader message() {
        return new ProtobufReader(bytes());
    }

    private ByteBuffer bytes() {
        int length = (int) varint();
        ByteBuffer bytes = in.slice(in.position(), length);
        in.position(in.position() + length);
        return bytes;
    }

    void skip() {
        switch (wireType) {
            case VARINT -> varint();
            case FIXED_64 -> in.getLong();
            case LENGTH_DELIMITED -> bytes();
            case FIXED_32 -> in.getInt();
            default -> throw new IllegalArgumentException("Field " + field + " has the unknown wire type " + wireType);
        }
    }
}
