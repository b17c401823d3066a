package io.tidemark.chaos.internal.engine.instances;

import io.tidemark.chaos.internal.engine.run.RunScope;
import io.tidemark.chaos.internal.time.SystemTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/** The periodic tasks of the instances of a replay, which their framework lets it run ahead of their time. Thread-safe. */
public final class ScheduledTasks implements RunScope.Part {
    private static final Duration LONGEST_SUSPENSION = Duration.ofSeconds(6);

    private final List<Task> tasks = new ArrayList<>();
    private volatile boolean isOn;
    private @Nullable Long suspendedNanos;
    private long longestPeriodMs;

    private ScheduledTasks() {}

    public static ScheduledTasks of(RunScope scope) {
        return scope.part(ScheduledTasks.class, "", ScheduledTasks::new);
    }

    /** Asks the frameworks for their tasks. Verdicts leave them alone. */
    public void switchOn() {
        isOn = true;
    }

    public boolean isOn() {
        return isOn;
    }

    /**
     * Schedules a task as the application has asked, and keeps it until that is cancelled.
     *
     * @param once runs it at once, in a thread of its scheduler
     */
    public <F extends Future<?>> F add(
            Runnable work, Duration delay, Duration period, Function<Runnable, F> schedule, Executor once) {
        Task task = new Task(work, delay, period, once);
        F future = schedule.apply(() -> task.run(false));
        synchronized (this) {
            task.isCancelled = future::isDone;
            tasks.add(task);
        }
        return future;
    }

    private List<Task> live() {
        tasks.removeIf(task -> task.isCancelled.getAsBoolean());
        return tasks;
    }

    public synchronized boolean isRunning() {
        return live().stream().anyMatch(task -> task.isRunning);
    }

    public synchronized boolean isRunningEarly() {
        return live().stream().anyMatch(task -> task.isEarly && task.isRunning);
    }

    /** Skips the regular runs until the first early one, so that what the tasks write can be told from the rest. */
    public synchronized void suspend() {
        suspendedNanos = SystemTime.nanos();
    }

    /** Leaves the tasks with a longer period to their own time. */
    public synchronized void limitTo(long periodMs) {
        longestPeriodMs = periodMs;
    }

    /** Counts the runs from now on. */
    public synchronized void resetRuns() {
        live().forEach(task -> task.runs = 0);
    }

    /** Returns true if a task that is left to its own time runs at least this often. */
    public synchronized boolean hasSlowTask(long periodMs) {
        return live().stream().anyMatch(task -> task.waitMs > longestPeriodMs && task.waitMs <= periodMs);
    }

    public synchronized boolean hasTaskBeyond(long periodMs) {
        return live().stream().anyMatch(task -> task.waitMs > periodMs);
    }

    private Optional<Task> next(LongUnaryOperator runsOfPeriod) {
        return live().stream()
                .filter(task -> task.waitMs <= longestPeriodMs && task.runs < runsOfPeriod.applyAsLong(task.waitMs))
                .min(Comparator.comparingLong(task -> (task.runs + 1) * task.waitMs));
    }

    /** @param runsOfPeriod returns how many runs a task with this period is to have */
    public synchronized boolean haveRun(LongUnaryOperator runsOfPeriod) {
        return next(runsOfPeriod).isEmpty() && live().stream().noneMatch(task -> task.isEarly);
    }

    /** Starts the task that would be due first, unless one is running or its last early run has just ended. Returns true if it has. */
    public synchronized boolean startNext(LongUnaryOperator runsOfPeriod, Duration pause) {
        suspendedNanos = null;
        Task due = next(runsOfPeriod).orElse(null);
        if (due == null
                || due.isRunning
                || live().stream().anyMatch(task -> task.isEarly)
                || (due.earlyEndNanos != null && !SystemTime.hasPassed(pause, due.earlyEndNanos))) {
            return false;
        }
        due.isEarly = true;
        try {
            due.once.execute(() -> due.run(true));
            return true;
        } catch (RejectedExecutionException closing) {
            tasks.remove(due);
            return false;
        }
    }

    /** Forgets the tasks, whose instances have ended. */
    @Override
    public synchronized void close() {
        tasks.clear();
    }

    /** Its fields are guarded by the outer object. It never runs twice at a time. */
    private final class Task {
        final Runnable work;
        final Executor once;
        final long periodMs;
        BooleanSupplier isCancelled = () -> false;
        /** The period, or the initial delay while that is longer. Tests switch a task off with it. */
        long waitMs;

        long runs;
        boolean isRunning;
        boolean isEarly;

        @Nullable
        Long earlyEndNanos;

        Task(Runnable work, Duration delay, Duration period, Executor once) {
            this.work = work;
            this.once = once;
            this.periodMs = Math.max(1, period.toMillis());
            this.waitMs = Math.max(periodMs, delay.toMillis());
        }

        void run(boolean isAhead) {
            if (begin(isAhead)) {
                try {
                    work.run();
                } finally {
                    end();
                }
            }
        }

        private boolean begin(boolean isAhead) {
            synchronized (ScheduledTasks.this) {
                boolean isSuspended =
                        suspendedNanos != null && !SystemTime.hasPassed(LONGEST_SUSPENSION, suspendedNanos);
                // In real time, the effects of an early run would have had a whole period.
                boolean followsEarlyRun =
                        earlyEndNanos != null && !SystemTime.hasPassed(Duration.ofMillis(periodMs), earlyEndNanos);
                if (!isAhead
                        && (isRunning || isEarly || followsEarlyRun || (isSuspended && waitMs <= longestPeriodMs))) {
                    return false;
                }
                isRunning = true;
                waitMs = periodMs;
                runs++;
                return true;
            }
        }

        private void end() {
            synchronized (ScheduledTasks.this) {
                isRunning = false;
                if (isEarly) {
                    earlyEndNanos = SystemTime.nanos();
                    isEarly = false;
                }
            }
        }
    }
}
