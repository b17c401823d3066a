package io.tidemark.broker.time;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * The single thread of a node. Tasks run one at a time, in the order in which they were submitted; timers follow the
 * node's {@link Clock}. After the loop is halted, for example when a test kills the node, no queued task runs.
 *
 * <p>An exception from a task is a defect of the node: the loop reports it and halts the node.
 */
public interface Loop {
    /** Runs the task on the loop, after those already queued. From any thread. */
    void execute(Runnable task);

    /** True on the loop's own thread. From any thread. */
    boolean inLoop();

    /**
     * Runs the task once, after {@code delayMs} of monotonic time. On the loop only.
     *
     * @return a handle that cancels it
     */
    Timer schedule(long delayMs, Runnable task);

    /**
     * Like {@link #schedule}, but time that a test adds to the clock does not count. For timeouts on another process,
     * which had only the real time to answer. On the loop only.
     *
     * @return a handle that cancels it
     */
    default Timer scheduleTimeout(long delayMs, Runnable task) {
        return schedule(delayMs, task);
    }

    /**
     * Runs the task each time a test advances the clock, before the timers that became due, until the loop ends.
     * Periodic scans use it to find expired entries at once, whatever their interval. On the loop only.
     */
    default void onClockPush(Runnable task) {}

    /**
     * Runs work that may block for long (a force, a compaction, a deletion) outside the loop, and passes its outcome to
     * {@code done} on the loop. On the loop only. Work with the same {@code lane} runs in order, one piece at a time;
     * there is no order between lanes.
     *
     * @param done called on the loop with the result, or with the failure, one of which is null
     */
    <T> void runOffLoop(String lane, Callable<T> work, Completion<T> done);

    /** Receives the outcome of work that ran outside the loop. */
    @FunctionalInterface
    interface Completion<T> {
        void complete(@Nullable T result, @Nullable Throwable failure);
    }

    /** A scheduled task. */
    interface Timer {
        /** Cancels the task unless it has already run. On the loop only. Can be repeated. */
        void cancel();
    }
}
