package io.tidemark.internal.lifecycle;

import io.tidemark.broker.config.BrokerConfigs;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** The configs with which each node starts: those of the cluster, until a restart changes them. Thread-safe. */
final class StaticConfigs {
    private final SortedMap<String, String> declared;
    private final Map<Integer, SortedMap<String, String>> changed = new ConcurrentHashMap<>();

    StaticConfigs(SortedMap<String, String> declared) {
        this.declared = declared;
    }

    SortedMap<String, String> declared() {
        return declared;
    }

    SortedMap<String, String> of(int nodeId) {
        return changed.getOrDefault(nodeId, declared);
    }

    void set(int nodeId, SortedMap<String, String> config) {
        if (config.equals(declared)) {
            changed.remove(nodeId);
        } else {
            changed.put(nodeId, Collections.unmodifiableSortedMap(config));
        }
    }

    /** Returns the entries that are not the declared ones. */
    SortedMap<String, String> changesIn(Map<String, String> config) {
        SortedMap<String, String> changes = new TreeMap<>(config);
        changes.entrySet().removeAll(declared.entrySet());
        return changes;
    }

    /** Returns the configs that stand for several nodes: those of one with the oldest release and the fewest changes. */
    SortedMap<String, String> typicalOf(Collection<Integer> nodeIds) {
        if (changed.isEmpty()) {
            return declared;
        }
        return nodeIds.stream()
                .map(this::of)
                .min(Comparator.<SortedMap<String, String>, String>comparing(StaticConfigs::release)
                        .thenComparingInt(config -> changesIn(config).size()))
                .orElse(declared);
    }

    /** Returns true if these configs have an authorizer, and the cluster was set up without one. */
    boolean addsAuthorizer(Map<String, String> config) {
        return authorizer(declared).isEmpty() && !authorizer(config).isEmpty();
    }

    /** Returns the class of the authorizer; empty for none. */
    static String authorizer(Map<String, String> config) {
        return config.getOrDefault(BrokerConfigs.AUTHORIZER_CLASS_NAME, "").strip();
    }

    /** Returns for example {@code 3.9}. The order of these texts is that of the releases. */
    static String release(Map<String, String> config) {
        return config.getOrDefault(BrokerConfigs.KAFKA_RELEASE, BrokerConfigs.OWN_RELEASE)
                .strip();
    }
}
