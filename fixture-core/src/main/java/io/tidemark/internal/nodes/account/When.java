package io.tidemark.internal.nodes.account;

import java.util.concurrent.TimeUnit;

/**
 * A moment of the account.
 *
 * @param timeMs by the clock of the cluster, as in its timeline
 * @param nanos by {@link System#nanoTime}, which gives the order
 */
public record When(long timeMs, long nanos) {
    public boolean isBefore(When other) {
        return nanos - other.nanos < 0;
    }

    public long msUntil(When later) {
        return TimeUnit.NANOSECONDS.toMillis(later.nanos - nanos);
    }
}
