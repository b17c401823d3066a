package io.tidemark.internal.clients.time;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Counts the waits of the threads that run Kafka's clients, to tell when they see a new time and when they have acted on it.
 * Thread-safe.
 */
final class WaitingThreads {
    /** A thread that has not waited in a client for this long does something else, for example it processes a record. */
    private static final long ABSENT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final long NOT_READ = -1;

    private final Map<Thread, Waits> waits = new ConcurrentHashMap<>();
    private final LongSupplier systemNanos;

    private record Waits(long count, long lastNanos, long seenMs) {}

    WaitingThreads(LongSupplier systemNanos) {
        this.systemNanos = systemNanos;
    }

    void onWait() {
        waits.merge(
                Thread.currentThread(),
                new Waits(1, systemNanos.getAsLong(), NOT_READ),
                (before, now) -> new Waits(before.count + 1, now.lastNanos, NOT_READ));
    }

    /**
     * Returns how far the clock has been advanced for this thread. As with real time, a thread sees a step only across a wait.
     * Kafka's clients rely on that. For example, if the metadata and the poll interval of a consumer both expire in the middle
     * of a round of its heartbeat thread, it never sends its LeaveGroup request.
     *
     * @param pushedMs the sum of all steps so far
     */
    long seenMs(long pushedMs) {
        Waits now = waits.get(Thread.currentThread());
        if (now == null || isAbsent(now)) {
            return pushedMs;
        }
        if (now.seenMs != NOT_READ) {
            return now.seenMs;
        }
        waits.put(Thread.currentThread(), new Waits(now.count, now.lastNanos, pushedMs));
        return pushedMs;
    }

    /** Returns when each other thread has begun two waits. It may have read the clock before this call for the first. */
    void awaitTurn() {
        waits.keySet().removeIf(thread -> !thread.isAlive() || thread == Thread.currentThread());
        Map.copyOf(waits).forEach((thread, before) -> {
            while (isBehind(thread, before.count + 2)) {
                LockSupport.parkNanos(LOOK_NANOS);
            }
        });
    }

    private boolean isBehind(Thread thread, long count) {
        Waits now = waits.get(thread);
        return now != null && now.count < count && thread.isAlive() && !isAbsent(now);
    }

    private boolean isAbsent(Waits thread) {
        return systemNanos.getAsLong() - thread.lastNanos >= ABSENT_NANOS;
    }
}
