package io.tidemark.chaos.internal.proxy;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.LongSupplier;

/**
 * Lets threads that back off live through an outage in the time that they intend to wait, without waiting it. A thread makes at
 * once the attempts that would fall into the outage, and is then held until the outage has ended. Thread-safe.
 */
public final class BackOffClock {
    /** HikariCP notices a broken connection only after 500 ms without use. */
    static final long RECOVERY_MS = 600;

    private final LongSupplier nowMs;
    private final Map<Thread, Long> skippedMs = new WeakHashMap<>();
    private final Map<Thread, Long> skippedInOutageMs = new HashMap<>();
    private final Set<Thread> held = new HashSet<>();
    private long outageEndMs = Long.MIN_VALUE;

    public BackOffClock(LongSupplier nowMs) {
        this.nowMs = nowMs;
    }

    /** Returns true while the attempts follow each other at once, so that a consumer's pending fetch is all that delays them. */
    synchronized boolean isHurrying() {
        return nowMs.getAsLong() < outageEndMs;
    }

    public synchronized void beginOutage(Duration length) {
        skippedInOutageMs.clear();
        outageEndMs = nowMs.getAsLong() + length.toMillis();
    }

    public synchronized void endOutage() {
        outageEndMs = Long.MIN_VALUE;
        notifyAll();
    }

    /** Returns the threads whose next attempt is due after the outage; none while any thread still has attempts to make in it. */
    public synchronized Set<Thread> held() {
        return held.containsAll(skippedInOutageMs.keySet()) ? Set.copyOf(held) : Set.of();
    }

    /** Begins the retries of one record or batch in the calling thread. */
    public Retry retry() {
        return new Retry();
    }

    private synchronized long skippedMs() {
        return skippedMs.getOrDefault(Thread.currentThread(), 0L);
    }

    /** The pauses of one thread between its attempts at one record or batch. */
    public final class Retry {
        private final long skippedBeforeMs = skippedMs();
        private boolean isFirst = true;
        private boolean wasAtOnce;

        private Retry() {}

        /**
         * Returns how long the thread is to pause. The first attempt after an error or an outage comes at once, and only the second
         * waits for a pool to recover. Unless it falls into an outage, the last attempt comes no earlier than intended,
         * because a pool or a circuit breaker recovers in real time.
         */
        public long pauseMs(long intendedMs, boolean isBeforeLastAttempt) {
            synchronized (BackOffClock.this) {
                Thread thread = Thread.currentThread();
                long startMs = nowMs.getAsLong();
                boolean mayShorten = isFirst || startMs < outageEndMs;
                isFirst = false;
                if (startMs < outageEndMs
                        && intendedMs < outageEndMs - startMs - skippedInOutageMs.getOrDefault(thread, 0L)) {
                    skippedInOutageMs.merge(thread, intendedMs, Long::sum);
                    skippedMs.merge(thread, intendedMs, Long::sum);
                    return 0;
                }
                awaitEndOfOutage(thread);
                long heldMs = nowMs.getAsLong() - startMs;
                boolean awaitsPool = mayShorten || wasAtOnce;
                wasAtOnce = mayShorten;
                long shortMs = wasAtOnce ? 0 : Math.min(intendedMs, RECOVERY_MS);
                long wantedMs = isBeforeLastAttempt
                        ? intendedMs + Math.max(0, skippedMs() - skippedBeforeMs)
                        : awaitsPool ? shortMs : intendedMs;
                skippedMs.merge(thread, intendedMs - Math.max(wantedMs, heldMs), Long::sum);
                return Math.max(0, wantedMs - heldMs);
            }
        }
    }

    private synchronized void awaitEndOfOutage(Thread thread) {
        held.add(thread);
        try {
            while (nowMs.getAsLong() < outageEndMs) {
                wait(Math.max(1, outageEndMs - nowMs.getAsLong()));
            }
        } catch (InterruptedException killed) {
            thread.interrupt();
        } finally {
            held.remove(thread);
        }
    }
}
