package io.tidemark.broker.config;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A fixed set of config keys. */
public final class ConfigDefinition {
    private final Map<String, ConfigKey> keys;
    private final Set<String> absent;
    private final Set<String> internal;

    ConfigDefinition(List<ConfigKey> keys) {
        this(keys, Collections.emptySet(), Collections.emptySet());
    }

    /**
     * @param absent the keys that an older release does not have
     * @param internal the keys that are internal in that release
     */
    ConfigDefinition(List<ConfigKey> keys, Set<String> absent, Set<String> internal) {
        this.absent = absent;
        this.internal = internal;
        Map<String, ConfigKey> byName = new LinkedHashMap<>(keys.size() * 2);
        for (ConfigKey key : keys) {
            if (byName.put(key.name(), key) != null) {
                throw new IllegalStateException("Config " + key.name() + " is defined twice");
            }
        }
        this.keys = Collections.unmodifiableMap(byName);
    }

    /** All keys, in the order of their definition. */
    public Collection<ConfigKey> keys() {
        return keys.values();
    }

    public @Nullable ConfigKey key(String name) {
        return keys.get(name);
    }

    /** Returns whether the release of this definition has a config. {@link #key} also finds those of later releases. */
    public boolean has(String name) {
        return keys.containsKey(name) && !absent.contains(name);
    }

    /** Returns whether a config is described even if it is not set. */
    public boolean isListed(ConfigKey key) {
        return has(key.name()) && !key.isInternal() && !internal.contains(key.name());
    }

    /** Returns the given names that are not keys of this definition, sorted. */
    public List<String> unknownNames(Map<String, String> given) {
        List<String> unknown = new ArrayList<>();
        for (String name : given.keySet()) {
            if (!keys.containsKey(name)) {
                unknown.add(name);
            }
        }
        Collections.sort(unknown);
        return unknown;
    }

    /**
     * Parses and checks the given values. Values of unknown names are kept as text; see {@link ConfigValues#unknown}.
     *
     * @throws InvalidConfigException if a value does not match its type or breaks its rule
     */
    public ConfigValues parse(Map<String, String> given) {
        Map<String, String> texts = new TreeMap<>();
        Map<String, String> unknown = new TreeMap<>();
        Map<String, Object> values = new LinkedHashMap<>();
        for (Map.Entry<String, String> entry : given.entrySet()) {
            ConfigKey key = keys.get(entry.getKey());
            if (key != null) {
                texts.put(key.name(), entry.getValue());
                values.put(key.name(), key.parse(entry.getValue()));
            } else {
                unknown.put(entry.getKey(), entry.getValue());
            }
        }
        return new ConfigValues(this, texts, unknown, values);
    }

    /** Returns the defaults of all keys. */
    public ConfigValues defaults() {
        return parse(Map.of());
    }
}
