package io.tidemark.broker.record;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.protocol.ZigZag;

/** Zigzag varints as in Kafka's records: seven bits per byte, the lowest first. */
final class VarInts {
    static final int MAX_INT_BITS = 35;
    static final int MAX_LONG_BITS = 70;

    private VarInts() {}

    static void writeInt(ByteBuf out, int value) {
        writeUnsigned(out, Integer.toUnsignedLong(ZigZag.encode(value)));
    }

    static void writeLong(ByteBuf out, long value) {
        writeUnsigned(out, ZigZag.encode(value));
    }

    private static void writeUnsigned(ByteBuf out, long value) {
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            out.writeByte((int) (rest & 0x7f) | 0x80);
            rest >>>= 7;
        }
        out.writeByte((int) rest);
    }

    static int sizeOfInt(int value) {
        return sizeOfUnsigned(Integer.toUnsignedLong(ZigZag.encode(value)));
    }

    static int sizeOfLong(long value) {
        return sizeOfUnsigned(ZigZag.encode(value));
    }

    private static int sizeOfUnsigned(long value) {
        int bits = Long.SIZE - Long.numberOfLeadingZeros(value);
        return bits == 0 ? 1 : (bits + 6) / 7;
    }
}
