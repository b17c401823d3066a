package io.tidemark.broker.disk;

import io.tidemark.broker.time.Loop;
import java.util.function.BooleanSupplier;

/**
 * The time for which a slow disk holds up one piece of work. The loop does other work meanwhile.
 *
 * @param isCutShort true once the disk is fast again
 * @param onEnd tells the disk that the time is over
 */
public record DiskWait(long delayMs, BooleanSupplier isCutShort, Runnable onEnd) {

    public static final DiskWait NONE = new DiskWait(0, () -> true, () -> {});

    private static final long CHECK_MS = 10;

    public boolean isNone() {
        return delayMs == 0;
    }

    /** Returns the wait for this work and another on the same disk, one after the other. */
    public DiskWait plus(DiskWait next) {
        if (isNone() || next.isNone()) {
            return isNone() ? next : this;
        }
        return new DiskWait(delayMs + next.delayMs, isCutShort, () -> {
            onEnd.run();
            next.onEnd.run();
        });
    }

    /** Runs a task when the wait is over, and during this call if there is none. On the loop only. */
    public void then(Loop loop, Runnable task) {
        if (isNone()) {
            task.run();
        } else {
            new Waiter(this, loop, task).start();
        }
    }

    private static final class Waiter {
        private final DiskWait wait;
        private final Loop loop;
        private final Runnable task;
        private Loop.Timer deadline = () -> {};
        private Loop.Timer nextCheck = () -> {};

        Waiter(DiskWait wait, Loop loop, Runnable task) {
            this.wait = wait;
            this.loop = loop;
            this.task = task;
        }

        void start() {
            deadline = loop.scheduleTimeout(wait.delayMs, this::end);
            nextCheck = loop.scheduleTimeout(CHECK_MS, this::check);
        }

        private void check() {
            if (wait.isCutShort.getAsBoolean()) {
                end();
            } else {
                nextCheck = loop.scheduleTimeout(CHECK_MS, this::check);
            }
        }

        private void end() {
            deadline.cancel();
            nextCheck.cancel();
            wait.onEnd.run();
            task.run();
        }
    }
}
