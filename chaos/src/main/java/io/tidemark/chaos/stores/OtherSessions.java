package io.tidemark.chaos.stores;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds rows that somebody else has written. The proxy knows when a store works on a write of the application, so a change at any
 * other time comes from another session. Thread-safe.
 */
final class OtherSessions {
    private final Watch watch;
    private final Set<Object> runningWrites = new HashSet<>();
    private final Set<List<String>> written = new HashSet<>();

    /** Tells what has changed in a store between two moments. */
    interface Watch {
        /** Forgets an earlier start. */
        void start();

        /** Returns nothing if it is not started. */
        List<RowChange> stop();
    }

    OtherSessions(Watch watch) {
        this.watch = watch;
    }

    /** Called before the store gets a write of the application. Returns what to call at its response. */
    synchronized Runnable onWrite() {
        note(watch.stop());
        Object write = new Object();
        runningWrites.add(write);
        return () -> onResponse(write);
    }

    private synchronized void onResponse(Object write) {
        if (runningWrites.remove(write)) {
            watchFromNow();
        }
    }

    /** Blames nobody else for the changes since the last response. */
    synchronized void watchFromNow() {
        if (runningWrites.isEmpty()) {
            watch.start();
        }
    }

    /** Blames nobody else from the last response until the application has ended. */
    synchronized void suspend() {
        runningWrites.add(this);
        watch.stop();
    }

    /** Forgets the writes whose connections have broken before the response. */
    synchronized void onApplicationEnded() {
        runningWrites.clear();
    }

    /** Holds the application's writes back during some work, which must itself {@link #note} what others change meanwhile. */
    synchronized void during(Runnable work) {
        note(watch.stop());
        try {
            work.run();
        } finally {
            note(watch.stop());
            watchFromNow();
        }
    }

    synchronized void note(List<RowChange> changes) {
        if (runningWrites.isEmpty()) {
            noteCertain(changes);
        }
    }

    /** Notes changes that no running write can have made. */
    synchronized void noteCertain(List<RowChange> changes) {
        written.addAll(RowChange.addressesOf(changes));
    }

    synchronized boolean hasWritten(RowChange change) {
        return written.contains(change.address());
    }
}
