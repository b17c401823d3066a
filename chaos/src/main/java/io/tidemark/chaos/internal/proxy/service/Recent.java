package io.tidemark.chaos.internal.proxy.service;

import java.util.LinkedHashMap;
import java.util.Map;

/** What a client has prepared and used most recently. A client may never close what it prepares. Thread-safe. */
final class Recent<K, V> {
    private static final int MOST = 2048;

    private final Map<K, V> values = new LinkedHashMap<>(16, 0.75f, true);

    synchronized void put(K key, V value) {
        values.put(key, value);
        if (values.size() > MOST) {
            values.remove(values.keySet().iterator().next());
        }
    }

    synchronized V get(K key, V otherwise) {
        return values.getOrDefault(key, otherwise);
    }

    synchronized void remove(K key) {
        values.remove(key);
    }
}
