package io.tidemark.broker.record;

import io.netty.buffer.ByteBuf;

/** Zigzag varints as in Kafka's records: seven bits per byte, the lowest first. */
final class VarInts {
    static final int MAX_INT_BITS = 35;
    static final int MAX_LONG_BITS = 70;

    private VarInts() {}

    static void writeInt(ByteBuf out, int value) {
        writeUnsigned(out, ((value << 1) ^ (value >> 31)) & 0xffffffffL);
    }

    static void writeLong(ByteBuf out, long value) {
        writeUnsigned(out, (value << 1) ^ (value >> 63));
    }

    private static void writeUnsigned(ByteBuf out, long value) {
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            out.writeByte((int) (rest & 0x7f) | 0x80);
            rest >>>= 7;
        }
        out.writeByte((int) rest);
    }

    /** Returns the number that the bits of a varint stand for. */
    static int decodeInt(long unsigned) {
        int bits = (int) unsigned;
        return (bits >>> 1) ^ -(bits & 1);
    }

    /** Returns the number that the bits of a varlong stand for. */
    static long decodeLong(long unsigned) {
        return (unsigned >>> 1) ^ -(unsigned & 1);
    }

    static int sizeOfInt(int value) {
        return sizeOfUnsigned(((value << 1) ^ (value >> 31)) & 0xffffffffL);
    }

    static int sizeOfLong(long value) {
        return sizeOfUnsigned((value << 1) ^ (value >> 63));
    }

    private static int sizeOfUnsigned(long value) {
        int bits = Long.SIZE - Long.numberOfLeadingZeros(value);
        return bits == 0 ? 1 : (bits + 6) / 7;
    }
}
