package io.tidemark.internal.explain.livepage;

import io.tidemark.internal.lifecycle.RunningCluster;
import io.tidemark.internal.support.waiting.Wait;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The presses of buttons that are under way in one cluster, at most one of each button. Thread-safe. */
final class Presses {
    /** A press that an interrupt does not end waits for a faulty node, which only the caller can heal or stop. */
    private static final Duration CANCEL_TIMEOUT = Duration.ofSeconds(2);

    private final RunningCluster cluster;
    private final Map<String, Thread> underWay = new HashMap<>();
    private final Set<String> cancelled = new HashSet<>();

    Presses(RunningCluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Runs the action of a button on this thread.
     *
     * @throws IllegalStateException if the button still waits, or if a reset is under way or has cancelled it
     */
    void run(String button, Runnable action) {
        begin(button);
        try {
            action.run();
        } catch (RuntimeException e) {
            throw isCancelled(button)
                    ? new IllegalStateException("cancelled by a reset or by the end of the cluster", e)
                    : e;
        } finally {
            end(button);
        }
    }

    private synchronized void begin(String button) {
        if (cluster.isResetting()) {
            throw new IllegalStateException("The cluster is being reset, so the button has done nothing.");
        }
        if (underWay.putIfAbsent(button, Thread.currentThread()) != null) {
            throw new IllegalStateException("The button [" + button + "] still waits for the cluster.");
        }
    }

    private synchronized boolean isCancelled(String button) {
        return cancelled.contains(button);
    }

    private synchronized void end(String button) {
        underWay.remove(button);
        if (cancelled.remove(button)) {
            // The thread still has to send the answer, and an interrupt would close its socket.
            Thread.interrupted();
        }
    }

    /** Interrupts all presses, and waits for their end. */
    void cancelAll() {
        synchronized (this) {
            cancelled.addAll(underWay.keySet());
            underWay.values().forEach(Thread::interrupt);
        }
        // An interrupt of the caller must not keep it from closing the page.
        if (!Thread.currentThread().isInterrupted()) {
            Wait.upTo(CANCEL_TIMEOUT, "the buttons of the live page").until(this::areCancelledOver);
        }
    }

    private synchronized boolean areCancelledOver() {
        return cancelled.isEmpty();
    }
}
