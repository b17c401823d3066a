package io.tidemark.internal.clients.time;

import java.io.IOException;
import java.nio.channels.Selector;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.function.LongConsumer;

/**
 * Replaces the JDK's methods for time and for waits with a timeout in Kafka's classes. Each method has the name and the
 * contract of the JDK's, with the receiver as its first parameter.
 *
 * <p>A wait is cut into slices of a few milliseconds, so that it notices an advanced clock. A wait that may end early by
 * its contract ends after one slice, and its caller then reads the clock again.
 */
public final class ClientTime {
    /** The name of the class loader that redirects calls to this class. */
    public static final String CLASS_LOADER = "with-client-clock";

    private static final long SLICE_MS = 5;
    private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(SLICE_MS);

    private static final long SHORT_STEP_MS = 5_000;

    /** Shorter than the default timeout of requests. After a longer step, each client with an open fetch has to reconnect. */
    private static final long LONG_STEP_MS = 25_000;

    private static final int USUAL_STEPS = 100;
    private static final int MOST_STEPS = 300;

    private static final WaitingThreads THREADS = new WaitingThreads(System::nanoTime);
    private static final SteppedClock CLOCK = new SteppedClock(THREADS);

    private ClientTime() {}

    /** Returns true if the clients of this class loader read this clock. */
    public static boolean isReadByClients() {
        return CLASS_LOADER.equals(ClientTime.class.getClassLoader().getName());
    }

    /**
     * Advances the clock in steps. After each one, the clients do what has become due.
     *
     * @param advanceBrokers advances the clock of the brokers by a step, and returns when they have had a turn to answer
     */
    public static void advance(long ms, LongConsumer advanceBrokers) {
        long stepMs = Math.max(Math.clamp(ms / USUAL_STEPS, SHORT_STEP_MS, LONG_STEP_MS), ms / MOST_STEPS);
        THREADS.awaitTurn();
        for (long leftMs = ms; leftMs > 0; leftMs -= stepMs) {
            advanceBrokers.accept(Math.min(stepMs, leftMs));
            CLOCK.advance(Math.min(stepMs, leftMs));
            THREADS.awaitTurn();
        }
    }

    /** Returns to the system's time, for the next test. {@link #nanoTime} never goes back. */
    public static void reset() {
        CLOCK.reset();
    }

    public static long currentTimeMillis() {
        return CLOCK.wallTimeMs();
    }

    public static long nanoTime() {
        return CLOCK.nanoTime();
    }

    public static int select(Selector selector, long timeoutMs) throws IOException {
        THREADS.onWait();
        return selector.select(Math.min(timeoutMs, SLICE_MS));
    }

    @SuppressWarnings("WaitNotInLoop") // the caller has the loop
    public static void wait(Object monitor, long timeoutMs) throws InterruptedException {
        THREADS.onWait();
        monitor.wait(Math.min(timeoutMs, SLICE_MS));
    }

    @SuppressWarnings("WaitNotInLoop") // the caller has the loop
    public static boolean await(Condition condition, long timeout, TimeUnit unit) throws InterruptedException {
        Deadline deadline = new Deadline(nanoTime(), unit.toNanos(timeout));
        return condition.await(deadline.nextSliceNanos(), TimeUnit.NANOSECONDS) || deadline.leftNanos() > 0;
    }

    public static boolean await(CountDownLatch latch, long timeout, TimeUnit unit) throws InterruptedException {
        Deadline deadline = new Deadline(nanoTime(), unit.toNanos(timeout));
        while (!latch.await(deadline.nextSliceNanos(), TimeUnit.NANOSECONDS)) {
            if (deadline.leftNanos() <= 0) {
                return false;
            }
        }
        return true;
    }

    public static void sleep(long ms) throws InterruptedException {
        await(new CountDownLatch(1), ms, TimeUnit.MILLISECONDS);
    }

    public static Object get(Future<?> future, long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        Deadline deadline = new Deadline(nanoTime(), unit.toNanos(timeout));
        while (true) {
            try {
                return future.get(deadline.nextSliceNanos(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                if (deadline.leftNanos() <= 0) {
                    throw e;
                }
            }
        }
    }

    private record Deadline(long startNanos, long timeoutNanos) {
        long leftNanos() {
            return timeoutNanos - (nanoTime() - startNanos);
        }

        long nextSliceNanos() {
            // The first reading after onWait fixes the time of this thread, so it has to follow the wait.
            long sliceNanos = Math.min(leftNanos(), SLICE_NANOS);
            THREADS.onWait();
            return sliceNanos;
        }
    }
}
