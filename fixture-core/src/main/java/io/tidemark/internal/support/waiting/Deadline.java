package io.tidemark.internal.support.waiting;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * A timeout that does not count the time for which the JVM stood still. Its owner asks it many times a second, so a long gap
 * between two questions shows a breakpoint or a suspended machine. Not thread-safe.
 */
public final class Deadline {
    private static final long LONG_GAP_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Duration LONGEST = Duration.ofDays(3_652_425);

    private final LongSupplier nanoTime;
    private final long timeoutNanos;
    private long leftNanos;
    private long askedNanos;
    private boolean wasLastGapLong;

    Deadline(Duration timeout, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.timeoutNanos = Math.max(0, TimeUnit.NANOSECONDS.convert(timeout));
        restart();
    }

    public static Deadline after(Duration timeout) {
        return new Deadline(timeout, System::nanoTime);
    }

    public static Deadline after(long timeoutMs) {
        return after(Duration.ofMillis(timeoutMs));
    }

    /**
     * Returns a duration of a user, limited to 10,000 years in both directions. Its milliseconds, and sums of them, fit into a
     * {@code long}.
     */
    public static Duration capped(Duration time) {
        if (time.compareTo(LONGEST) > 0) {
            return LONGEST;
        }
        return time.compareTo(LONGEST.negated()) < 0 ? LONGEST.negated() : time;
    }

    /** Lets the timeout begin again. */
    public void restart() {
        leftNanos = timeoutNanos;
        askedNanos = nanoTime.getAsLong();
    }

    /** Returns true if the time is up. Of several long gaps in a row only the first is left out: the work itself is slow. */
    public boolean hasPassed() {
        long gapNanos = takeGapNanos();
        boolean isLong = gapNanos > LONG_GAP_NANOS;
        if (!isLong || wasLastGapLong) {
            leftNanos -= gapNanos;
        }
        wasLastGapLong = isLong;
        return leftNanos <= 0;
    }

    long passedNanos() {
        return timeoutNanos - leftNanos;
    }

    /** Returns a pause that does not last beyond the deadline. */
    long limit(long pauseNanos) {
        return Math.min(pauseNanos, leftNanos);
    }

    /** Counts a pause. If it took much longer than planned, only the planned time counts. */
    void afterPause(long plannedNanos) {
        long gapNanos = takeGapNanos();
        leftNanos -= gapNanos - plannedNanos > LONG_GAP_NANOS ? plannedNanos : gapNanos;
    }

    private long takeGapNanos() {
        long before = askedNanos;
        askedNanos = nanoTime.getAsLong();
        return askedNanos - before;
    }
}
