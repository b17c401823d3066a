package io.tidemark.chaos.internal.time;

import java.time.Duration;
import java.time.Instant;

/** Reads the system's clock, which no other class of this module does. Code that models run gets its time from its caller. */
public final class SystemTime {
    private SystemTime() {}

    /** Returns a reading of the monotonic clock. */
    public static long nanos() {
        return System.nanoTime();
    }

    public static Duration since(long nanos) {
        return Duration.ofNanos(nanos() - nanos);
    }

    public static boolean hasPassed(Duration time, long sinceNanos) {
        return since(sinceNanos).compareTo(time) >= 0;
    }

    /** Returns the time of the wall clock. */
    public static Instant now() {
        return Instant.now();
    }
}
