package io.tidemark.chaos.gateway;

import java.util.Arrays;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/**
 * The threads that an instance starts in this JVM. A connection pool hides that the gateway is cut: it lets its callers
 * wait, HikariCP for 30 seconds each time. These threads are interrupted, so that the killed instance can be closed.
 * Thread-safe.
 */
public final class InstanceThreads {
    private static final long LOOK_MS = 20;

    private final Gateway gateway;
    private final ThreadGroup group;

    InstanceThreads(Gateway gateway, int instance) {
        this.gateway = gateway;
        this.group = new ThreadGroup("instance " + instance);
    }

    /** Runs code of the application in a thread of the instance, and waits for it. Passes an interrupt on. */
    public <T> T call(Supplier<T> code) {
        FutureTask<T> task = new FutureTask<>(code::get);
        Thread thread = new Thread(group, task, "main of " + group.getName());
        thread.start();
        boolean isInterrupted = false;
        try {
            while (true) {
                try {
                    thread.join();
                    return task.get();
                } catch (InterruptedException e) {
                    isInterrupted = true;
                    thread.interrupt();
                }
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e.getCause());
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Interrupts the threads that wait for a pool, again and again until all threads have ended. On the loop. */
    void releaseFromPools() {
        Thread[] threads = new Thread[group.activeCount() + 1];
        boolean hasThreads = false;
        for (Thread thread : Arrays.copyOf(threads, group.enumerate(threads))) {
            hasThreads |= !thread.getName().startsWith(Gateways.THREAD_NAME);
            if (waitsForPool(thread)) {
                thread.interrupt();
            }
        }
        if (hasThreads) {
            gateway.all().loop().schedule(LOOK_MS, this::releaseFromPools);
        }
    }

    private static boolean waitsForPool(Thread thread) {
        return thread.getState() != Thread.State.RUNNABLE
                && Arrays.stream(thread.getStackTrace())
                        .anyMatch(frame -> frame.getMethodName().equals("getConnection"));
    }
}
