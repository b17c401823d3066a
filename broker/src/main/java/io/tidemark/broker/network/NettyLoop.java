package io.tidemark.broker.network;

import io.netty.channel.EventLoop;
import io.tidemark.broker.journal.LogLevels;
import io.tidemark.broker.journal.NodeJournal;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.time.Clock;
import io.tidemark.broker.time.Loop;
import io.tidemark.broker.time.Threads;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A node's loop, on a Netty event loop with one thread.
 *
 * <p>Everything that runs on the thread, including Netty's I/O callbacks, calls {@link #mayRun()} first. That method
 * blocks while the loop is paused, and returns false when it is halted. Timers follow the node's clock instead of
 * Netty's. Netty only wakes the loop when the next timer is due, and pushing the clock forward wakes it immediately.
 */
final class NettyLoop implements Loop {
    private static final NodeLog LOG = NodeLog.of(NettyLoop.class);

    private final LogLevels logLevels = new LogLevels();
    private final Clock clock;
    private final Consumer<Throwable> onFault;
    private final EventLoop eventLoop;
    private final BackgroundLanes lanes;
    private final PauseGate gate = new PauseGate();
    private final TimerHeap timers = new TimerHeap();
    /** Timers that pushing the clock does not affect; their deadlines are in real elapsed time. */
    private final TimerHeap timeouts = new TimerHeap();

    private final List<Runnable> onPush = new ArrayList<>();
    /** Kept in a field because the clock removes a listener by identity. */
    @SuppressWarnings("UnnecessaryLambda")
    private final Runnable pushListener = () -> execute(this::onClockPushed);

    private volatile boolean halted;
    private volatile @Nullable Thread thread;
    private volatile Runnable onEnd = () -> {};
    private volatile Runnable closeChannels = () -> {};
    private long wakeAtMs = Long.MAX_VALUE;
    private @Nullable Future<?> wake;

    /**
     * Creates the loop and starts its thread on first use.
     *
     * @param onFault called on the loop, after it was halted, with an exception that a task threw
     */
    NettyLoop(String threadName, Clock clock, Consumer<Throwable> onFault, NodeJournal journal) {
        this.clock = clock;
        this.onFault = onFault;
        this.lanes = new BackgroundLanes(this, threadName, journal, logLevels);
        this.eventLoop = new QuietEventLoopGroup(task -> newThread(task, threadName, journal)).eventLoop();
        clock.addPushListener(pushListener);
    }

    private Thread newThread(Runnable task, String threadName, NodeJournal journal) {
        Thread created = new JournaledThread(
                () -> {
                    task.run();
                    lanes.end();
                    onEnd.run();
                },
                threadName,
                threadName,
                journal,
                logLevels);
        created.setDaemon(true);
        thread = created;
        return created;
    }

    LogLevels logLevels() {
        return logLevels;
    }

    EventLoop eventLoop() {
        return eventLoop;
    }

    /** @param closing closes every channel of this loop; runs on the loop when it ends, for whatever reason */
    void closeChannelsAtEnd(Runnable closing) {
        closeChannels = closing;
    }

    @Override
    public void execute(Runnable task) {
        if (halted) {
            return;
        }
        try {
            eventLoop.execute(() -> run(task));
        } catch (RejectedExecutionException e) {
            LOG.trace("Dropped a task because the loop has ended", e);
        }
    }

    @Override
    public boolean inLoop() {
        return eventLoop.inEventLoop();
    }

    @Override
    public Timer schedule(long delayMs, Runnable task) {
        Timer timer = timers.add(saturatedAdd(clock.monotonicMs(), Math.max(0, delayMs)), task);
        wakeIn(delayMs);
        return timer;
    }

    @Override
    public Timer scheduleTimeout(long delayMs, Runnable task) {
        Timer timer = timeouts.add(saturatedAdd(clock.elapsedMs(), Math.max(0, delayMs)), task);
        wakeIn(delayMs);
        return timer;
    }

    @Override
    public void onClockPush(Runnable task) {
        onPush.add(task);
    }

    @Override
    public <T> void runOffLoop(String lane, Callable<T> work, Completion<T> done) {
        lanes.run(lane, work, done);
    }

    /** Runs a task, unless the loop is halted. If the task throws, the loop is halted. On the loop. */
    void run(Runnable task) {
        if (!mayRun()) {
            return;
        }
        try {
            task.run();
        } catch (Throwable e) {
            fault(e);
        }
    }

    /** Blocks while the loop is paused; returns false if it is halted. On the loop. */
    boolean mayRun() {
        gate.pass();
        return !halted;
    }

    /** Returns whether the loop is halted. From any thread. */
    boolean isHalted() {
        return halted;
    }

    /** Halts the loop after an unexpected exception. On the loop. */
    void fault(Throwable cause) {
        if (halted) {
            return;
        }
        LOG.error("Unexpected exception; halting {}", Thread.currentThread().getName(), cause);
        halt();
        onFault.accept(cause);
    }

    /**
     * Wakes the loop after a delay. The delay ignores later pushes of the clock, because each push checks all timers.
     */
    private void wakeIn(long delayMs) {
        long soonMs = Math.max(0, delayMs);
        long atMs = saturatedAdd(clock.elapsedMs(), soonMs);
        if (atMs >= wakeAtMs || halted) {
            return;
        }
        Future<?> earlier = wake;
        if (earlier != null) {
            earlier.cancel(false);
        }
        wakeAtMs = atMs;
        wake = eventLoop.schedule(() -> run(this::runDueTimers), soonMs, TimeUnit.MILLISECONDS);
    }

    private void onClockPushed() {
        for (Runnable task : List.copyOf(onPush)) {
            if (!mayRun()) {
                return;
            }
            task.run();
        }
        runDueTimers();
    }

    private void runDueTimers() {
        if (!runDue(timers, clock.monotonicMs()) || !runDue(timeouts, clock.elapsedMs())) {
            return;
        }
        wakeAtMs = Long.MAX_VALUE;
        TimerHeap.Entry timer = timers.peek();
        if (timer != null) {
            wakeIn(timer.deadlineMs - clock.monotonicMs());
        }
        TimerHeap.Entry timeout = timeouts.peek();
        if (timeout != null) {
            wakeIn(timeout.deadlineMs - clock.elapsedMs());
        }
    }

    /** Runs the timers that are due. Returns false if the loop is halted. */
    private boolean runDue(TimerHeap heap, long nowMs) {
        long endSequence = heap.nextSequence();
        for (TimerHeap.Entry next = heap.peek();
                next != null && next.deadlineMs <= nowMs && next.sequence < endSequence;
                next = heap.peek()) {
            next.cancel();
            if (!mayRun()) {
                return false;
            }
            next.task.run();
        }
        return true;
    }

    /**
     * Repeats a task until it is cancelled or the loop ends. The interval is in system time, which tests cannot push.
     */
    Future<?> repeat(long everyMs, Runnable task) {
        return eventLoop.scheduleWithFixedDelay(() -> run(task), everyMs, everyMs, TimeUnit.MILLISECONDS);
    }

    void pause() {
        gate.shut();
        // An idle loop must stop at the gate too, before it handles the next network event.
        execute(() -> {});
    }

    void resume() {
        gate.open();
    }

    /**
     * Halts the loop and drops all queued tasks. Called on the loop, it returns immediately; on another thread, it
     * waits until the loop's threads have ended.
     */
    void halt() {
        halted = true;
        gate.open();
        end();
        Thread ending = thread;
        if (ending != null && !inLoop()) {
            Threads.joinUninterruptibly(ending);
        }
    }

    /**
     * Ends the loop after the tasks that are already queued. Returns immediately.
     *
     * @param whenEnded runs last on the loop's thread, after the background threads have ended
     */
    void close(Runnable whenEnded) {
        onEnd = whenEnded;
        gate.open();
        end();
    }

    private void end() {
        clock.removePushListener(pushListener);
        try {
            // Netty 4.2 does not close the channels of a loop that is shut down while it runs its tasks. The listener
            // of a dead node would continue to accept connections that nothing serves.
            eventLoop.execute(closeChannels);
        } catch (RejectedExecutionException e) {
            LOG.trace("The loop has ended already", e);
        }
        eventLoop.shutdownGracefully(0, 0, TimeUnit.MILLISECONDS);
    }

    private static long saturatedAdd(long one, long other) {
        long sum = one + other;
        return sum < 0 && one > 0 ? Long.MAX_VALUE : sum;
    }
}
