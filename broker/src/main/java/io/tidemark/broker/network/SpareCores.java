package io.tidemark.broker.network;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * The cores that the loops of a JVM may use for {@link BusyPolling}: one for each loop, and none on a machine that has
 * a single core or is busy. Safe from any thread.
 */
final class SpareCores {
    /** When a loop has had to wait for its core, none polls for this many times as long. */
    private static final int BACKOFF_FACTOR = 20;

    /** A pause of the whole JVM looks like such a wait, and must not end the polling for minutes. */
    private static final long MAX_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Semaphore free;
    private volatile long backoffEndNanos;

    SpareCores(int cores, long nowNanos) {
        this.free = new Semaphore(cores > 1 ? cores : 0);
        this.backoffEndNanos = nowNanos;
    }

    /** Returns true if the caller may poll once. It must then call {@link #release}. */
    boolean tryAcquire(long nowNanos) {
        return nowNanos - backoffEndNanos >= 0 && free.tryAcquire();
    }

    void release() {
        free.release();
    }

    /** Records that other threads have kept a polling loop from its core until now. */
    void onBusy(long sinceNanos, long nowNanos) {
        backoffEndNanos = nowNanos + Math.min(BACKOFF_FACTOR * (nowNanos - sinceNanos), MAX_BACKOFF_NANOS);
    }
}
