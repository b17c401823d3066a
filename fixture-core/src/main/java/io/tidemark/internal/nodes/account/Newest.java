package io.tidemark.internal.nodes.account;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A map that drops its oldest entries when their weights exceed a limit. Not thread-safe. */
final class Newest<K, V> {
    private final Map<K, V> entries = new LinkedHashMap<>();
    private final int limit;
    private final ToIntFunction<V> weightOf;
    private int weight;
    private int factor = 1;
    private boolean isComplete = true;

    Newest(int count) {
        this(count, value -> 1);
    }

    Newest(int limit, ToIntFunction<V> weightOf) {
        this.limit = limit;
        this.weightOf = weightOf;
    }

    /** Adds an entry as the newest one. */
    void put(K key, V value) {
        remove(key);
        entries.put(key, value);
        weight += weightOf.applyAsInt(value);
        while (weight > limit * factor) {
            remove(entries.keySet().iterator().next());
            isComplete = false;
        }
    }

    /** Multiplies the limit, from the next new entry on. */
    void widen(int newFactor) {
        factor = newFactor;
    }

    /** Changes an entry in its place, if it is still kept. Its weight must stay. */
    void update(K key, UnaryOperator<V> change) {
        entries.computeIfPresent(key, (same, value) -> change.apply(value));
    }

    @Nullable
    V get(K key) {
        return entries.get(key);
    }

    @Nullable
    V remove(K key) {
        V removed = entries.remove(key);
        weight -= removed == null ? 0 : weightOf.applyAsInt(removed);
        return removed;
    }

    void clear() {
        entries.clear();
        weight = 0;
        isComplete = true;
    }

    /** Gives an empty map with the same limit all entries. */
    void copyTo(Newest<K, V> empty) {
        empty.entries.putAll(entries);
        empty.weight = weight;
    }

    boolean isComplete() {
        return isComplete;
    }

    List<V> values() {
        return List.copyOf(entries.values());
    }

    Map<K, V> toMap() {
        return Collections.unmodifiableMap(new LinkedHashMap<>(entries));
    }
}
