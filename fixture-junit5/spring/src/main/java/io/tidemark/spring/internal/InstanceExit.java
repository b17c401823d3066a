package io.tidemark.spring.internal;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Ends one instance where its code would end the JVM. It is public because the changed classes of an application call it. Thread-safe.
 *
 * <pre>{@code
 * InstanceExit.exit(1); // in place of System.exit(1)
 * }</pre>
 */
public final class InstanceExit {
    private static final ThreadLocal<InstanceExit> OF_THREAD = new InheritableThreadLocal<>();
    private static final Set<InstanceExit> RUNNING = ConcurrentHashMap.newKeySet();

    private final Thread starter = Thread.currentThread();
    private final CompletableFuture<Boolean> ending = new CompletableFuture<>();
    private volatile boolean isCalled;

    InstanceExit() {}

    public static void exit(int status) {
        exit(Runtime.getRuntime(), status);
    }

    public static void exit(Runtime runtime, int status) {
        endInstance(status);
        runtime.exit(status);
    }

    public static void halt(Runtime runtime, int status) {
        endInstance(status);
        runtime.halt(status);
    }

    /** Returns only if the caller is no instance. A thread of a shared pool may work for any that is running. */
    private static void endInstance(int status) {
        InstanceExit own = OF_THREAD.get();
        List<InstanceExit> callers = own == null ? List.copyOf(RUNNING) : List.of(own);
        if (!callers.isEmpty()) {
            callers.forEach(caller -> caller.isCalled = true);
            // No finally block may commit anything, so the thread goes on only when its connections are cut.
            callers.stream()
                    .filter(caller -> !caller.starter.equals(Thread.currentThread()))
                    .forEach(caller -> caller.ending.join());
            throw new Error("The application has exited with the status " + status
                    + ". This ends its instance instead of the JVM");
        }
    }

    /** Runs code whose threads belong to this instance. */
    void run(Runnable code) {
        if (!ending.isDone()) {
            RUNNING.add(this);
        }
        OF_THREAD.set(this);
        try {
            code.run();
        } finally {
            OF_THREAD.remove();
        }
    }

    public boolean isCalled() {
        return isCalled;
    }

    /** Lets the threads end that have called {@code exit}. */
    void onEnding() {
        ending.complete(true);
        RUNNING.remove(this);
    }
}
