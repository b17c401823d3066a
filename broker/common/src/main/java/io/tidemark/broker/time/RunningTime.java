package io.tidemark.broker.time;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The time of the machine without that in which the JVM was frozen, for example at a breakpoint. A freeze shows as a long gap
 * between two readings, at a time when nodes are due to read it often. Safe from any thread.
 */
final class RunningTime {
    private static final long NOTED_GAP_MS = 100;

    /** Shorter gaps are the {@link Stalls} of a busy machine. */
    private static final long LEAST_FREEZE_MS = 2_000;

    private final LongSupplier machineMs;
    private final BooleanSupplier isReadOften;
    private volatile Reading noted;

    private record Reading(long machineMs, long frozenMs) {}

    RunningTime(LongSupplier machineMs, BooleanSupplier isReadOften) {
        this.machineMs = machineMs;
        this.isReadOften = isReadOften;
        this.noted = new Reading(machineMs.getAsLong(), 0);
    }

    long nowMs() {
        Reading last = noted;
        long nowMs = machineMs.getAsLong();
        return nowMs - last.machineMs() < NOTED_GAP_MS ? nowMs - last.frozenMs() : note();
    }

    private synchronized long note() {
        Reading last = noted;
        long nowMs = machineMs.getAsLong();
        long gapMs = nowMs - last.machineMs();
        // Readings that were not noted may have returned the first part of the gap already.
        long frozenMs =
                last.frozenMs() + (gapMs >= LEAST_FREEZE_MS && isReadOften.getAsBoolean() ? gapMs - NOTED_GAP_MS : 0);
        noted = new Reading(nowMs, frozenMs);
        return nowMs - frozenMs;
    }

    /** Returns the length of all freezes before the last reading. */
    long frozenMs() {
        return noted.frozenMs();
    }
}
