package io.tidemark.internal.support.waiting;

import io.tidemark.errors.ClusterException;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Waits for a condition or a future, until a {@link Deadline}. The condition is checked at least once.
 * An interrupt ends the wait with a {@link ClusterException}, and the thread stays interrupted. Immutable.
 *
 * <pre>{@code
 * boolean isElected = Wait.upTo(30_000, "a leader of orders-0")
 *         .failingOn(nodes::requireNoHalt)
 *         .until(() -> nodes.view().hasLeaderInOffice("orders", 0));
 * }</pre>
 */
public final class Wait {
    private static final long POLL_NANOS = TimeUnit.MICROSECONDS.toNanos(500);
    private static final long MOST_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A future wakes its waiter, so only halts and the deadline need checks. */
    private static final long FUTURE_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Duration timeout;
    private final String awaited;
    private final long intervalNanos;
    private final boolean backsOff;
    private final boolean rests;
    private final Runnable check;

    private Wait(
            Duration timeout, String awaited, long intervalNanos, boolean backsOff, boolean rests, Runnable check) {
        this.timeout = timeout;
        this.awaited = awaited;
        this.intervalNanos = intervalNanos;
        this.backsOff = backsOff;
        this.rests = rests;
        this.check = check;
    }

    /** @param awaited completes "Interrupted while waiting for" */
    public static Wait upTo(Duration timeout, String awaited) {
        return new Wait(timeout, awaited, POLL_NANOS, false, false, () -> {});
    }

    public static Wait upTo(long timeoutMs, String awaited) {
        return upTo(Duration.ofMillis(timeoutMs), awaited);
    }

    /** Returns a wait whose condition or caller has a limit of its own. */
    public static Wait withoutLimit(String awaited) {
        return upTo(Long.MAX_VALUE, awaited);
    }

    /** Sets the pause between two checks, by default half a millisecond. */
    public Wait every(Duration interval) {
        return new Wait(timeout, awaited, interval.toNanos(), false, rests, check);
    }

    /** Sets a pause that grows by a hundredth of the time waited so far, so that long waits cost little. */
    public Wait backingOff(Duration first) {
        return new Wait(timeout, awaited, first.toNanos(), true, rests, check);
    }

    /**
     * Makes each pause at least as long as the shorter of the last two checks, so that costly checks use at most half of a core. A
     * single slow check, such as the first, has no effect.
     */
    public Wait resting(boolean isResting) {
        return new Wait(timeout, awaited, intervalNanos, backsOff, isResting, check);
    }

    /** Sets a check that throws if the wait is in vain, such as that for halted nodes. It runs before each pause. */
    public Wait failingOn(Runnable newCheck) {
        return new Wait(timeout, awaited, intervalNanos, backsOff, rests, newCheck);
    }

    /** Returns true when the condition holds, or false when the time is up. */
    public boolean until(BooleanSupplier condition) {
        return until(condition::getAsBoolean, holds -> holds);
    }

    /** Returns the first value that is accepted, or the last one when the time is up. */
    public <T> T until(Supplier<T> look, Predicate<? super T> isAccepted) {
        try {
            return poll(look, isAccepted, intervalNanos, Wait::park);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /** Waits like {@link #until(BooleanSupplier)}, for callers that declare the interrupt. */
    public boolean untilInterruptibly(BooleanSupplier condition) throws InterruptedException {
        return poll(condition::getAsBoolean, holds -> holds, intervalNanos, Wait::park);
    }

    /** Returns true when a future has completed in any way or nobody needs it any more, or false when the time is up. */
    public boolean untilDone(Future<?> pending, BooleanSupplier isGivenUp) {
        try {
            return pollFuture(pending, isGivenUp);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /** Returns the result of a future, with the exceptions of {@link Future#get(long, TimeUnit)}. */
    public static <T> T get(Future<T> pending, long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        upTo(unit.toMillis(timeout), "a result").pollFuture(pending, () -> false);
        return pending.get(0, unit);
    }

    private boolean pollFuture(Future<?> pending, BooleanSupplier isGivenUp) throws InterruptedException {
        return pending.isDone()
                || poll(
                        () -> pending.isDone() || isGivenUp.getAsBoolean(),
                        isOver -> isOver,
                        FUTURE_POLL_NANOS,
                        nanos -> block(pending, nanos));
    }

    private interface Pause {
        void take(long nanos) throws InterruptedException;
    }

    private <T> T poll(Supplier<T> look, Predicate<? super T> isAccepted, long pauseNanos, Pause pause)
            throws InterruptedException {
        Deadline deadline = Deadline.after(timeout);
        long lastLookNanos = 0;
        while (true) {
            long startNanos = System.nanoTime();
            T value = look.get();
            long lookNanos = System.nanoTime() - startNanos;
            if (isAccepted.test(value)) {
                return value;
            }
            check.run();
            if (deadline.hasPassed()) {
                return value;
            }
            long plannedNanos = deadline.limit(Math.max(
                    pauseNanos + (backsOff ? Math.min(MOST_BACKOFF_NANOS, deadline.passedNanos() / 100) : 0),
                    rests ? Math.min(lookNanos, lastLookNanos) : 0));
            lastLookNanos = lookNanos;
            pause.take(plannedNanos);
            deadline.afterPause(plannedNanos);
        }
    }

    private static void park(long nanos) throws InterruptedException {
        LockSupport.parkNanos(nanos);
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    private static void block(Future<?> pending, long nanos) throws InterruptedException {
        try {
            pending.get(nanos, TimeUnit.NANOSECONDS);
        } catch (ExecutionException | CancellationException | TimeoutException e) {
            // The caller reads the outcome from the future.
        }
    }

    private ClusterException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new ClusterException("Interrupted while waiting for " + awaited, cause);
    }
}
