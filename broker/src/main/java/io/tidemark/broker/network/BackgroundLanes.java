package io.tidemark.broker.network;

import io.tidemark.broker.journal.LogLevels;
import io.tidemark.broker.journal.NodeJournal;
import io.tidemark.broker.time.Loop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs blocking work beside a loop, on a few threads that start on demand and end when idle. Tasks of one lane run one
 * at a time, in order. On the loop only, except for {@link #end()}.
 */
final class BackgroundLanes {
    private static final int THREADS = 2;
    private static final long IDLE_SECONDS = 5;
    private static final long STUCK_MS = 500;
    private static final long END_SECONDS = 10;

    private final Loop loop;
    private final String threadName;
    private final NodeJournal journal;
    private final LogLevels logLevels;
    private final Map<String, Queue<Runnable>> lanes = new HashMap<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile @Nullable ThreadPoolExecutor pool;
    private volatile boolean ended;
    private int threadCount;
    private boolean isWatching;

    BackgroundLanes(Loop loop, String threadName, NodeJournal journal, LogLevels logLevels) {
        this.loop = loop;
        this.threadName = threadName;
        this.journal = journal;
        this.logLevels = logLevels;
    }

    <T> void run(String lane, Callable<T> work, Loop.Completion<T> done) {
        Runnable piece = () -> runPiece(lane, work, done);
        Queue<Runnable> waiting = lanes.get(lane);
        if (waiting != null) {
            waiting.add(piece);
            return;
        }
        lanes.put(lane, new ArrayDeque<>());
        submit(piece);
    }

    private <T> void runPiece(String lane, Callable<T> work, Loop.Completion<T> done) {
        T result = null;
        Throwable failure = null;
        try {
            result = work.call();
        } catch (Throwable e) {
            failure = e;
        }
        T outcome = result;
        Throwable cause = failure;
        loop.execute(() -> {
            next(lane);
            done.complete(outcome, cause);
        });
    }

    private void next(String lane) {
        Queue<Runnable> waiting = lanes.get(lane);
        Runnable piece = waiting == null ? null : waiting.poll();
        if (piece == null) {
            lanes.remove(lane);
        } else {
            submit(piece);
        }
    }

    private synchronized void submit(Runnable piece) {
        if (ended) {
            return;
        }
        ThreadPoolExecutor executor = pool;
        if (executor == null) {
            executor = new ThreadPoolExecutor(
                    THREADS, THREADS, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), this::newThread);
            executor.allowCoreThreadTimeOut(true);
            pool = executor;
        }
        executor.execute(piece);
        if (lanes.size() > executor.getCorePoolSize() && !isWatching) {
            watch(executor);
        }
    }

    /** Gives each lane a thread if no work ends for a while, so that a disk that hangs holds up only its own lanes. */
    private void watch(ThreadPoolExecutor executor) {
        long completed = executor.getCompletedTaskCount();
        isWatching = true;
        loop.scheduleTimeout(STUCK_MS, () -> {
            isWatching = false;
            if (executor.getQueue().isEmpty()) {
                return;
            }
            if (executor.getCompletedTaskCount() != completed) {
                watch(executor);
            } else if (lanes.size() > executor.getCorePoolSize()) {
                executor.setMaximumPoolSize(lanes.size());
                executor.setCorePoolSize(lanes.size());
            }
        });
    }

    private synchronized Thread newThread(Runnable task) {
        Thread thread =
                new JournaledThread(task, threadName + "-beside-" + ++threadCount, threadName, journal, logLevels);
        thread.setDaemon(true);
        threads.removeIf(earlier -> earlier.getState() == Thread.State.TERMINATED);
        threads.add(thread);
        return thread;
    }

    /**
     * Drops queued tasks, and returns when the running ones are done and their threads have ended. From any thread
     * except those of the lanes.
     */
    void end() {
        ThreadPoolExecutor executor;
        List<Thread> ending;
        synchronized (this) {
            ended = true;
            executor = pool;
            ending = new ArrayList<>(threads);
        }
        if (executor == null) {
            return;
        }
        executor.getQueue().clear();
        executor.shutdown();
        try {
            if (!executor.awaitTermination(END_SECONDS, TimeUnit.SECONDS)) {
                executor.shutdownNow();
            }
            // A pool reports its termination shortly before its threads have ended.
            for (Thread thread : ending) {
                thread.join(TimeUnit.SECONDS.toMillis(END_SECONDS));
            }
        } catch (InterruptedException e) {
            executor.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }
}
