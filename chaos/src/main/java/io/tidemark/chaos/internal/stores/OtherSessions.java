package io.tidemark.chaos.internal.stores;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Finds rows that somebody else has written. The proxy knows when a store works on a write of the application, so a change at any
 * other time comes from another session. So may a change for which another session has waited ({@link LockWait}). Thread-safe.
 */
final class OtherSessions {
    private final Watch watch;
    private final Set<Object> runningWrites = new HashSet<>();
    /** The open calls of other services, each with the changes that its service may make. */
    private final Map<Object, Predicate<RowChange>> runningCalls = new HashMap<>();

    /** By the addresses of the rows. */
    private final Map<List<String>, OtherRow> written = new ConcurrentHashMap<>();

    /** The other sessions that waited for a lock when the running writes began. If there are any, the watch runs during those writes. */
    private List<LockWait> waiting = List.of();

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
    Runnable onWrite() {
        return onWrite(List::of);
    }

    /** @param lockWaits returns the sessions that wait for a lock, unless all of them may be readers of the application */
    synchronized Runnable onWrite(Supplier<List<LockWait>> lockWaits) {
        catchUp();
        if (runningWrites.isEmpty()) {
            try {
                waiting = lockWaits.get();
            } catch (CannotRestore e) {
                // The write is refused, so every change from now on is somebody else's.
                watch.start();
                throw e;
            }
            if (!waiting.isEmpty()) {
                watch.start();
            }
        }
        Object write = new Object();
        runningWrites.add(write);
        return () -> onResponse(write);
    }

    private synchronized void onResponse(Object write) {
        if (runningWrites.remove(write)) {
            if (!waiting.isEmpty()) {
                catchUp();
            }
            watchFromNow();
        }
    }

    /** Called before a service gets a call that may make it change some rows. Returns what to call at its response. */
    Runnable onCall(Predicate<RowChange> isOfService) {
        Object call = new Object();
        during(() -> runningCalls.put(call, isOfService));
        return () -> during(() -> runningCalls.remove(call));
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

    /** Forgets the writes and calls whose connections have broken before the response. */
    synchronized void onApplicationEnded() {
        if (!runningCalls.isEmpty()) {
            during(runningCalls::clear);
        }
        runningWrites.clear();
    }

    /**
     * Holds the application's writes back during some work. That work first reads the store, and then calls {@link #catchUp}, so that no
     * change falls between the two. It must itself {@link #note} what others change afterwards.
     */
    synchronized void duringReading(Runnable work) {
        try {
            work.run();
        } finally {
            catchUp();
            watchFromNow();
        }
    }

    /** Holds the application's writes back during some work, which must itself {@link #note} what others change meanwhile. */
    synchronized void during(Runnable work) {
        catchUp();
        duringReading(work);
    }

    /** Notes what has changed since the last response, and stops watching. */
    synchronized void catchUp() {
        if (waiting.isEmpty()) {
            note(watch.stop());
        } else if (runningWrites.isEmpty()) {
            note(watch.stop().stream()
                    .flatMap(change -> waiting.stream().flatMap(wait -> wait.partOf(change).stream()))
                    .toList());
            waiting = List.of();
        }
    }

    synchronized void note(List<RowChange> changes) {
        if (runningWrites.isEmpty()) {
            noteCertain(changes.stream()
                    .filter(change -> runningCalls.values().stream().noneMatch(call -> call.test(change)))
                    .toList());
        }
    }

    /** Notes changes that no running write can have made. */
    synchronized void noteCertain(List<RowChange> changes) {
        changes.forEach(change -> written.merge(change.address(), OtherRow.of(change), OtherRow::and));
    }

    synchronized boolean hasWritten(RowChange change) {
        return written.containsKey(change.address());
    }

    /** Returns what somebody else has done to the row of this change. It does not wait, because a restore may hang when the JVM exits. */
    Optional<OtherRow> rowOf(RowChange change) {
        return Optional.ofNullable(written.get(change.address()));
    }

    /** Returns the addresses of the rows that somebody else has ever written, also of those that are as before now. */
    synchronized Set<List<String>> addresses() {
        return Set.copyOf(written.keySet());
    }

    /** Returns the tables that somebody else has ever written, also those that are as before now. */
    synchronized Set<String> tables() {
        return written.keySet().stream()
                .map(address -> address.getFirst())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
