package io.tidemark.broker.faults.time;

import io.tidemark.broker.time.Loop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** A loop that holds some tasks back while its cluster sleeps, and forwards everything else. */
final class SleepingLoop implements Loop {
    private final Loop real;
    private final ClusterSleep sleep;
    private final List<Runnable> held = new ArrayList<>();
    private final List<Runnable> onWakeUp = new ArrayList<>();

    /** A field, because {@link #whenAwake} runs for each empty fetch. */
    @SuppressWarnings("UnnecessaryLambda")
    private final Runnable alarm = () -> execute(this::wakeUp);

    SleepingLoop(Loop real, ClusterSleep sleep) {
        this.real = real;
        this.sleep = sleep;
    }

    /** Returns whether this loop holds tasks back. If it returns true, a task has to follow. On the loop only. */
    boolean fallsAsleep() {
        return !held.isEmpty() || sleep.join(alarm);
    }

    /** Keeps a task until the cluster wakes up. Only after {@link #fallsAsleep} has returned true. */
    void hold(Runnable task) {
        held.add(task);
    }

    @Override
    public void whenAwake(Runnable task) {
        if (fallsAsleep()) {
            hold(task);
        } else {
            task.run();
        }
    }

    private void wakeUp() {
        List<Runnable> tasks = List.copyOf(held);
        held.clear();
        onWakeUp.forEach(Runnable::run);
        tasks.forEach(Runnable::run);
    }

    @Override
    public Timer scheduleWhenAwake(long delayMs, Runnable task) {
        return new HeldTimer(delayMs, task);
    }

    @Override
    public void onWakeUp(Runnable task) {
        onWakeUp.add(task);
    }

    @Override
    public void keepAwake() {
        sleep.keepAwake();
    }

    @Override
    public void execute(Runnable task) {
        real.execute(task);
    }

    @Override
    public boolean inLoop() {
        return real.inLoop();
    }

    @Override
    public Timer schedule(long delayMs, Runnable task) {
        return real.schedule(delayMs, task);
    }

    @Override
    public Timer scheduleTimeout(long delayMs, Runnable task) {
        return real.scheduleTimeout(delayMs, task);
    }

    @Override
    public void onClockPush(Runnable task) {
        real.onClockPush(task);
    }

    @Override
    public <T> void runOffLoop(String lane, Callable<T> work, Completion<T> done) {
        real.runOffLoop(lane, work, done);
    }

    /** A timer that can still be cancelled while its task is held back. */
    private final class HeldTimer implements Timer, Runnable {
        private final Runnable task;
        private final Timer timer;
        private boolean isCancelled;

        HeldTimer(long delayMs, Runnable task) {
            this.task = task;
            this.timer = real.schedule(delayMs, () -> whenAwake(this));
        }

        @Override
        public void run() {
            if (!isCancelled) {
                task.run();
            }
        }

        @Override
        public void cancel() {
            isCancelled = true;
            timer.cancel();
        }
    }
}
