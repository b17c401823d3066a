package io.tidemark.internal.clients.time;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** The system's time plus the steps that the calling thread {@linkplain WaitingThreads#seenMs sees}. Thread-safe. */
final class SteppedClock {
    private final WaitingThreads threads;
    private final AtomicLong pushedMs = new AtomicLong();
    private volatile long pushedBeforeResetMs;

    SteppedClock(WaitingThreads threads) {
        this.threads = threads;
    }

    void advance(long ms) {
        pushedMs.addAndGet(ms);
    }

    /** Returns the wall time to the system's. {@link #nanoTime} never goes back. */
    void reset() {
        pushedBeforeResetMs = pushedMs.get();
    }

    long wallTimeMs() {
        return System.currentTimeMillis() + threads.seenMs(pushedMs.get()) - pushedBeforeResetMs;
    }

    long nanoTime() {
        // It wraps around after 292 years, as the JDK's does. A conversion would stop there, and no later step would
        // count.
        return System.nanoTime() + threads.seenMs(pushedMs.get()) * TimeUnit.MILLISECONDS.toNanos(1);
    }
}
