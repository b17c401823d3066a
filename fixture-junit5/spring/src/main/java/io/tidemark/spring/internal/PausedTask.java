package io.tidemark.spring.internal;

import io.tidemark.internal.support.waiting.Wait;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.config.FixedDelayTask;
import org.springframework.scheduling.config.IntervalTask;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.config.TriggerTask;

/**
 * A scheduled task that is cancelled for a pause. The pause does not count as waiting time, so later tests see the task run when they
 * would have without it. A cron expression keeps its times, and skips those within the pause.
 *
 * @param remaining how long it still had to wait for its next run
 */
record PausedTask(ScheduledTask scheduled, TaskScheduler scheduler, Duration remaining) {
    /** A run that is due so soon could begin before the task is cancelled. */
    private static final long IMMINENT_MS = 20;

    /** Cancels a task, after a run that is due has ended. Returns nothing if the task has no further run. */
    static Optional<PausedTask> of(ScheduledTask scheduled, TaskScheduler scheduler, Duration patience) {
        if (!(ByName.field(scheduled, "future") instanceof ScheduledFuture<?> future)) {
            return Optional.empty();
        }
        Task task = scheduled.getTask();
        Duration period = task instanceof IntervalTask regular ? periodOf(regular) : Duration.ZERO;
        awaitDueRun(future, period.isZero() ? patience : Collections.min(List.of(period, patience)));
        if (future.isDone()) {
            return Optional.empty();
        }
        // The only run of such a task has begun, or waits in a scheduler that is paused.
        if (future.getDelay(TimeUnit.NANOSECONDS) < 0
                && !(task instanceof IntervalTask || task instanceof TriggerTask)) {
            return Optional.empty();
        }
        future.cancel(false);
        Duration delay = Duration.ofNanos(future.getDelay(TimeUnit.NANOSECONDS));
        return Optional.of(new PausedTask(scheduled, scheduler, delay.isNegative() ? period : delay));
    }

    /** A future does not tell whether it is running. Its delay falls until the run has ended, and then rises. */
    private static void awaitDueRun(ScheduledFuture<?> future, Duration limit) {
        AtomicLong lastMs = new AtomicLong(Long.MAX_VALUE);
        Wait.upTo(limit, "a scheduled task").until(() -> {
            long delayMs = future.getDelay(TimeUnit.MILLISECONDS);
            return future.isDone() || delayMs > IMMINENT_MS || delayMs > lastMs.getAndSet(delayMs);
        });
    }

    /** Spring 5 has the period in milliseconds. */
    private static Duration periodOf(IntervalTask task) {
        return ByName.read(task, "getIntervalDuration") instanceof Duration period
                ? period
                : Duration.ofMillis((Long) Objects.requireNonNull(ByName.read(task, "getInterval")));
    }

    /** Schedules the task again. The context cancels the new future when it is closed, and so does the next pause. */
    void resume() {
        ByName.setField(
                scheduled, "future", schedule(scheduler.getClock().instant().plus(remaining)));
    }

    private @Nullable ScheduledFuture<?> schedule(Instant next) {
        Task task = scheduled.getTask();
        Runnable work = task.getRunnable();
        if (task instanceof TriggerTask triggered) {
            return scheduler.schedule(work, ResumedTrigger.of(triggered.getTrigger(), next));
        }
        if (task instanceof FixedDelayTask delayed) {
            return scheduler.scheduleWithFixedDelay(work, next, periodOf(delayed));
        }
        return task instanceof IntervalTask regular
                ? scheduler.scheduleAtFixedRate(work, next, periodOf(regular))
                : scheduler.schedule(work, next);
    }
}
