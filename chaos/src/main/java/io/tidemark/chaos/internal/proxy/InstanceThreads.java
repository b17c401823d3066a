package io.tidemark.chaos.internal.proxy;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The threads that an instance starts in this JVM. A connection pool hides that the gateway is cut: it lets its callers
 * wait, HikariCP for 30 seconds each time. These threads are interrupted, so that the killed instance can be closed.
 * Thread-safe.
 */
public final class InstanceThreads {
    private static final long LOOK_MS = 20;

    /** A thread that may be another's is interrupted only after this many looks, because no working pool takes so long. */
    private static final int LOOKS_IN_DOUBT = 250;

    /** Each look stops the JVM for stack traces. Those for many closed instances would slow down all traffic. */
    private static final int LOOKS_SKIPPED_WHEN_CLOSED = 100;

    private static final String HEARTBEATS = "kafka-coordinator-heartbeat-thread | ";

    private final ThreadFamily family = new ThreadFamily();
    /** The threads that are in {@link #call}, and whether each was interrupted there. */
    private final Map<Thread, Boolean> callers = new HashMap<>();

    private volatile boolean isClosed;

    /**
     * Runs code of the application in the calling thread, which belongs to the instance meanwhile. The code may read the
     * test's thread-local values, and Spring Boot recognizes a test by the stack.
     */
    public <T> T call(Supplier<T> code) {
        enter();
        try {
            return family.call(code);
        } catch (Exception e) {
            // Kotlin does not declare checked exceptions.
            throw e instanceof RuntimeException failure ? failure : new IllegalStateException(e);
        } finally {
            leave();
        }
    }

    private synchronized void enter() {
        callers.put(Thread.currentThread(), false);
    }

    private synchronized void leave() {
        if (Objects.equals(callers.remove(Thread.currentThread()), true)) {
            Thread.interrupted();
        }
    }

    /**
     * Records that the instance was closed, so that nobody waits for its threads. A consumer that a killed instance has not
     * closed would send heartbeats until the end of the JVM; an interrupt ends its thread.
     */
    public void onClosed(Set<String> groups) {
        isClosed = true;
        members().stream()
                .filter(thread ->
                        groups.stream().anyMatch(group -> thread.getName().equals(HEARTBEATS + group)))
                .forEach(Thread::interrupt);
    }

    /** Returns the threads of the instance that are alive. */
    public List<Thread> members() {
        return Arrays.stream(allThreads()).filter(this::owns).toList();
    }

    public boolean owns(Thread thread) {
        return owns(thread.threadId(), thread.getName());
    }

    /** Also knows a thread that has ended. */
    public boolean owns(long threadId, String name) {
        return family.contains(threadId) && !name.startsWith(Gateways.THREAD_NAME);
    }

    /** Takes the start of any thread of this JVM, which may show that it was only mistaken for one of the instance. */
    public void onStart(long threadId, long starterId) {
        family.onStart(threadId, starterId);
    }

    /** Interrupts the threads that wait for a pool, again and again until all threads have ended. On the loop. */
    void releaseFromPools(Gateways all) {
        release(all, 0, Map.of());
    }

    /** @param waitingSince the look since which each thread waits */
    private void release(Gateways all, int look, Map<Thread, Integer> waitingSince) {
        boolean hasThreads = releaseCallers();
        if (!isClosed) {
            all.visitors.stream().filter(InstanceThreads::waitsForPool).forEach(Thread::interrupt);
        }
        Map<Thread, Integer> waiting = new HashMap<>();
        for (Thread thread : allThreads()) {
            hasThreads |= owns(thread);
            if (family.mayContain(thread) && waitsForPool(thread)) {
                int since = waitingSince.getOrDefault(thread, look);
                waiting.put(thread, since);
                if (family.contains(thread.threadId()) || look - since >= LOOKS_IN_DOUBT) {
                    thread.interrupt();
                }
            }
        }
        if (hasThreads || !waiting.isEmpty() || look < LOOKS_IN_DOUBT) {
            int looks = isClosed ? LOOKS_SKIPPED_WHEN_CLOSED : 1;
            all.loop().schedule(looks * LOOK_MS, () -> release(all, look + looks, waiting));
        }
    }

    /** Returns true if a thread is in {@link #call}. */
    private synchronized boolean releaseCallers() {
        callers.replaceAll((caller, wasInterrupted) -> {
            boolean waits = waitsForPool(caller);
            if (waits) {
                caller.interrupt();
            }
            return wasInterrupted || waits;
        });
        return !callers.isEmpty();
    }

    /** Returns false if the threads of an instance cannot be told from others in this JVM. */
    public static boolean areKnown() {
        return ThreadFamily.works();
    }

    /** Returns the threads of the JVM that are alive. */
    public static Thread[] allThreads() {
        ThreadGroup root = Thread.currentThread().getThreadGroup();
        while (root.getParent() != null) {
            root = root.getParent();
        }
        Thread[] threads = new Thread[2 * root.activeCount()];
        return Arrays.copyOf(threads, root.enumerate(threads));
    }

    private static boolean waitsForPool(Thread thread) {
        return thread.getState() != Thread.State.RUNNABLE
                && Arrays.stream(thread.getStackTrace())
                        .anyMatch(frame -> frame.getMethodName().equals("getConnection"));
    }
}
