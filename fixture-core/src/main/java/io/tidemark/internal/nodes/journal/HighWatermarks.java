package io.tidemark.internal.nodes.journal;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The high watermark of one partition over time, as its leaders have reported it: at most one value for each millisecond.
 * The older half is dropped when there are too many. Thread-safe.
 *
 * <pre>{@code
 * OptionalLong committedThen = highWatermarks.highest(createdMs, thenMs);
 * }</pre>
 */
public final class HighWatermarks {
    private static final int MOST = 16_384;

    private static final int LEAST = 16;

    /** The number of values for which all partitions of the cluster together may still take memory. */
    private final AtomicInteger budget;

    private long[] timesMs = new long[0];
    private long[] offsets = new long[0];
    private int size;
    private boolean hasDropped;

    HighWatermarks(AtomicInteger budget) {
        this.budget = budget;
    }

    synchronized void add(long timeMs, long offset) {
        if (size > 0 && timesMs[size - 1] == timeMs) {
            offsets[size - 1] = Math.max(offsets[size - 1], offset);
        } else if (size == 0 || offsets[size - 1] != offset) {
            makeRoom();
            timesMs[size] = timeMs;
            offsets[size++] = offset;
        }
    }

    private void makeRoom() {
        if (size == timesMs.length) {
            boolean mayGrow = size < LEAST || (size < MOST && budget.get() >= size);
            int dropped = mayGrow ? 0 : size / 2;
            budget.addAndGet(mayGrow ? -size : 0);
            size -= dropped;
            hasDropped |= dropped > 0;
            timesMs = Arrays.copyOfRange(timesMs, dropped, dropped + Math.max(4, 2 * size));
            offsets = Arrays.copyOfRange(offsets, dropped, dropped + timesMs.length);
        }
    }

    /**
     * Returns the highest value in a period, both ends inclusive. A new leader can report a lower one than the leader
     * before, although no committed record is lost.
     *
     * @return empty if the values of that time were dropped
     */
    public synchronized OptionalLong highest(long fromMs, long toMs) {
        // Searched from the end, because a clock that was advanced can have been set back.
        int end = size;
        while (end > 0 && timesMs[end - 1] > toMs) {
            end--;
        }
        long highest = 0;
        for (int i = 0; i < end; i++) {
            if (timesMs[i] >= fromMs) {
                highest = Math.max(highest, offsets[i]);
            }
        }
        return end == 0 && hasDropped ? OptionalLong.empty() : OptionalLong.of(highest);
    }

    /** Returns one byte that is 1 if values were dropped, and then the time and the offset of each value in 16 bytes. */
    public synchronized byte[] toBytes() {
        ByteBuffer out = ByteBuffer.allocate(1 + size * 2 * Long.BYTES).put((byte) (hasDropped ? 1 : 0));
        for (int i = 0; i < size; i++) {
            out.putLong(timesMs[i]).putLong(offsets[i]);
        }
        return out.array();
    }

    /** Reads the result of {@link #toBytes}. */
    public static HighWatermarks of(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        HighWatermarks read = new HighWatermarks(new AtomicInteger(MOST));
        read.hasDropped = in.get() == 1;
        while (in.hasRemaining()) {
            read.add(in.getLong(), in.getLong());
        }
        return read;
    }
}
