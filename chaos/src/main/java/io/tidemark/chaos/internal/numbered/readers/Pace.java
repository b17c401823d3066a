package io.tidemark.chaos.internal.numbered.readers;

import io.tidemark.chaos.internal.engine.traffic.Timing;
import io.tidemark.chaos.internal.time.SystemTime;
import java.time.Duration;

/** Decides when something is read again, so that what is slow to read leaves most of the time to the application. */
final class Pace {
    private static final Duration CHEAP = Duration.ofMillis(50);
    private static final Duration BETWEEN_WRITES = Duration.ofMillis(10);
    private static final int PAUSES_AFTER_A_WRITE = 3;
    private static final int PAUSES_AT_REST = 10;

    private long changesAtRead = -1;
    private long changesAtLook = -1;

    /** When the first and the last of the unread writes were noticed. */
    private long firstWriteNanos;

    private long writeNanos;
    private long changedNanos;
    private long endNanos;
    private Duration cost = Duration.ZERO;

    /** False while a statement whose answer was lost may have ended after the last reading began. */
    private boolean isSettled;

    /**
     * @param changes a number that rises with each write and its answer
     * @param isFresh true if no answered write may be missing
     */
    boolean isDue(long changes, boolean isFresh) {
        if (changes != changesAtLook) {
            writeNanos = SystemTime.nanos();
            firstWriteNanos = changesAtLook == changesAtRead ? writeNanos : firstWriteNanos;
            changesAtLook = changes;
        }
        boolean isCheap = cost.compareTo(CHEAP) < 0;
        if (changes != changesAtRead) {
            // A reading in the middle of a batch is outdated at once, and slows the application down.
            boolean isWriting = !SystemTime.hasPassed(BETWEEN_WRITES, writeNanos)
                    && !SystemTime.hasPassed(Timing.MOMENT, Math.max(endNanos, firstWriteNanos));
            return isFresh
                    || changesAtRead < 0
                    || (!isWriting
                            && (isCheap || SystemTime.hasPassed(cost.multipliedBy(PAUSES_AFTER_A_WRITE), endNanos)));
        }
        return (isFresh && (isCheap || !isSettled))
                || (SystemTime.hasPassed(Timing.MOMENT, endNanos)
                        && SystemTime.hasPassed(cost.multipliedBy(PAUSES_AT_REST), endNanos));
    }

    /** @param changes as it was before the reading began */
    void onRead(long changes, long startNanos) {
        if (changes != changesAtRead) {
            changedNanos = startNanos;
        }
        changesAtRead = changes;
        isSettled = startNanos - changedNanos >= Timing.MOMENT.toNanos();
        endNanos = SystemTime.nanos();
        cost = Duration.ofNanos(endNanos - startNanos);
    }
}
