package io.tidemark.broker.time;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * The system's clock plus an offset that a test can increase. Only the wall time can be reset, because durations never
 * run backwards. Safe from any thread.
 */
public final class SystemClock implements Clock {
    private final AtomicLong wallOffsetMs = new AtomicLong();
    private final AtomicLong monotonicOffsetMs = new AtomicLong();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final RunningTime running;

    public SystemClock() {
        this(() -> false);
    }

    /**
     * Creates a clock whose timers stand still while the JVM is frozen.
     *
     * @param isReadOften true while some thread is due to read the clock many times a second
     */
    public SystemClock(BooleanSupplier isReadOften) {
        this.running = new RunningTime(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()), isReadOften);
    }

    @Override
    public long wallTimeMs() {
        return System.currentTimeMillis() + wallOffsetMs.get();
    }

    @Override
    public long monotonicMs() {
        return elapsedMs() + monotonicOffsetMs.get();
    }

    @Override
    public long elapsedMs() {
        return running.nowMs();
    }

    @Override
    public long stopwatchNs() {
        return System.nanoTime();
    }

    @Override
    public long frozenMs() {
        return running.frozenMs();
    }

    @Override
    public long wallPushedMs() {
        return wallOffsetMs.get();
    }

    @Override
    public long pushedMs() {
        return monotonicOffsetMs.get();
    }

    /**
     * Advances the time for every node that uses this clock. Timers that become due fire at once.
     *
     * @param ms milliseconds, 0 or more
     */
    public void advance(long ms) {
        if (ms < 0) {
            throw new IllegalArgumentException("A clock never runs backwards: asked to advance by [" + ms + "] ms");
        }
        wallOffsetMs.addAndGet(ms);
        monotonicOffsetMs.addAndGet(ms);
        for (Runnable listener : listeners) {
            listener.run();
        }
    }

    /**
     * Moves this clock to the time of another one in the same cluster. Does nothing if both already agree.
     *
     * @param newWallOffsetMs the other clock's {@link #wallOffsetMs}
     * @param newPushedMs the other clock's {@link #pushedMs}; smaller values are ignored, as timers never run backwards
     */
    public void follow(long newWallOffsetMs, long newPushedMs) {
        wallOffsetMs.set(newWallOffsetMs);
        if (monotonicOffsetMs.getAndAccumulate(newPushedMs, Math::max) < newPushedMs) {
            listeners.forEach(Runnable::run);
        }
    }

    /** Returns how far the wall time is ahead of the system's, in milliseconds. */
    public long wallOffsetMs() {
        return wallOffsetMs.get();
    }

    /** Resets the wall time to the system's. Running timers do not change, since they use the monotonic time. */
    public void reset() {
        wallOffsetMs.set(0);
    }

    @Override
    public void addPushListener(Runnable listener) {
        listeners.add(listener);
    }

    @Override
    public void removePushListener(Runnable listener) {
        listeners.remove(listener);
    }
}
