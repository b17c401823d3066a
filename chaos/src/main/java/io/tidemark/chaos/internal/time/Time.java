package io.tidemark.chaos.internal.time;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** A monotonic clock, and the way to let its time pass while the application works. Models have a virtual one. */
public interface Time {
    long nowMs();

    /** Waits for a condition; returns false if it does not hold in time. */
    boolean until(Duration most, BooleanSupplier condition);

    /** Waits for a condition that has a time limit of its own. */
    default void until(BooleanSupplier condition) {
        until(Duration.ofNanos(Long.MAX_VALUE), condition);
    }

    default void pause(Duration time) {
        until(time, () -> false);
    }

    default Duration since(long thenMs) {
        return Duration.ofMillis(nowMs() - thenMs);
    }

    default boolean hasPassed(Duration time, long sinceMs) {
        return since(sinceMs).compareTo(time) >= 0;
    }
}
