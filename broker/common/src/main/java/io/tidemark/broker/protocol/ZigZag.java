package io.tidemark.broker.protocol;

/** Maps signed numbers to unsigned ones and back, so that small negative numbers are short varints too: 0, -1, 1, -2. */
@org.jetbrains.annotations.ApiStatus.Internal
public final class ZigZag {
    private ZigZag() {}

    public static int encode(int value) {
        return (value << 1) ^ (value >> 31);
    }

    public static long encode(long value) {
        return (value << 1) ^ (value >> 63);
    }

    public static int decode(int unsigned) {
        return (unsigned >>> 1) ^ -(unsigned & 1);
    }

    public static long decode(long unsigned) {
        return (unsigned >>> 1) ^ -(unsigned & 1);
    }
}
