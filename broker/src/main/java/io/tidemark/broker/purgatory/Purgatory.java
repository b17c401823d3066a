package io.tidemark.broker.purgatory;

import io.tidemark.broker.time.Loop;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps delayed operations until an event or their timeout completes them.
 *
 * @param <K> the subject of events, for example a partition
 */
public final class Purgatory<K> {
    private final Loop loop;
    private final Map<K, Set<Entry<K>>> watchers = new HashMap<>();
    private int size;

    public Purgatory(Loop loop) {
        this.loop = loop;
    }

    /**
     * Completes the operation immediately if it is ready or has no time to wait; otherwise watches it under each key.
     *
     * @param keys the keys whose events may make the operation ready
     * @param timeoutMs how long the operation may wait
     */
    public void completeOrWatch(DelayedOperation operation, Collection<K> keys, long timeoutMs) {
        if (operation.isReady()) {
            operation.onComplete(false);
            return;
        }
        if (timeoutMs <= 0) {
            operation.onComplete(true);
            return;
        }
        Entry<K> entry = new Entry<>(operation, List.copyOf(keys));
        for (K key : entry.keys) {
            watchers.computeIfAbsent(key, k -> new LinkedHashSet<>()).add(entry);
        }
        size++;
        Runnable expiry = () -> complete(entry, true);
        entry.timer = operation.followsAdvancedClock()
                ? loop.schedule(timeoutMs, expiry)
                : loop.scheduleTimeout(timeoutMs, expiry);
    }

    /**
     * Handles an event of a key: completes the operations under it that are ready, the oldest first.
     *
     * @return the number of completed operations
     */
    public int onEvent(K key) {
        return onEvents(List.of(key));
    }

    /** Handles events of several keys. An operation is checked once, even if it waits under many of them. */
    public int onEvents(Collection<K> keys) {
        // A copy, because a completed operation may add or remove others.
        Set<Entry<K>> watching = new LinkedHashSet<>();
        for (K key : keys) {
            watching.addAll(watchers.getOrDefault(key, Set.of()));
        }
        int completed = 0;
        for (Entry<K> entry : watching) {
            if (!entry.isCompleted && entry.operation.isReady()) {
                complete(entry, false);
                completed++;
            }
        }
        return completed;
    }

    /** Returns the number of waiting operations. */
    public int size() {
        return size;
    }

    /** Returns the number of keys with waiting operations. */
    public int watchedKeys() {
        return watchers.size();
    }

    private void complete(Entry<K> entry, boolean isExpired) {
        if (entry.isCompleted) {
            return;
        }
        entry.isCompleted = true;
        size--;
        if (entry.timer != null) {
            entry.timer.cancel();
        }
        for (K key : entry.keys) {
            Set<Entry<K>> watching = watchers.get(key);
            if (watching != null) {
                watching.remove(entry);
                if (watching.isEmpty()) {
                    watchers.remove(key);
                }
            }
        }
        entry.operation.onComplete(isExpired);
    }

    private static final class Entry<K> {
        private final DelayedOperation operation;
        private final List<K> keys;
        private Loop.@Nullable Timer timer;
        private boolean isCompleted;

        private Entry(DelayedOperation operation, List<K> keys) {
            this.operation = operation;
            this.keys = keys;
        }
    }
}
