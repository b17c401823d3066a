package io.tidemark.clients.time;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Counts the waits of the threads that run Kafka's clients, to tell when they have acted on a new time. Thread-safe. */
final class WaitingThreads {
    /** A thread that has not waited in a client for this long does something else, for example it processes a record. */
    private static final long ABSENT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Map<Thread, Waits> waits = new ConcurrentHashMap<>();

    private record Waits(long count, long lastNanos) {}

    void onWait() {
        waits.merge(
                Thread.currentThread(),
                new Waits(1, System.nanoTime()),
                (before, now) -> new Waits(before.count + 1, now.lastNanos));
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
        return now != null && now.count < count && thread.isAlive() && System.nanoTime() - now.lastNanos < ABSENT_NANOS;
    }
}
