package io.tidemark.chaos.internal.engine;

import io.tidemark.chaos.internal.time.Time;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** A clock that advances by 5 ms between two looks. */
public final class VirtualTime implements Time {
    private long nowMs;

    @Override
    public long nowMs() {
        return nowMs;
    }

    @Override
    public boolean until(Duration most, BooleanSupplier condition) {
        for (long startMs = nowMs; !condition.getAsBoolean(); nowMs += 5) {
            if (hasPassed(most, startMs)) {
                return false;
            }
        }
        return true;
    }
}
