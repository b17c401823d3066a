package io.tidemark.broker.config;

import io.tidemark.broker.types.SecurityProtocol;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The security protocol of a listener, and its configs. A config with the listener's prefix, as in
 * {@code listener.name.external.ssl.client.auth}, overrides that of the node. One with the prefix of a SASL mechanism,
 * as in {@code listener.name.external.plain.sasl.jaas.config}, applies only to that mechanism.
 *
 * @param listener the listener's name
 * @param nodeWide the properties of the node
 * @param own the properties with the listener's prefix, by their names without it
 */
public record ListenerSecurity(
        String listener, SecurityProtocol protocol, SortedMap<String, String> nodeWide, SortedMap<String, String> own) {
    /** The beginning of the names of configs that apply to one listener. */
    public static final String PREFIX = "listener.name.";

    public ListenerSecurity {
        nodeWide = Collections.unmodifiableSortedMap(nodeWide);
        own = Collections.unmodifiableSortedMap(own);
    }

    /**
     * Finds the configs of a listener.
     *
     * @param properties all properties of the node
     * @throws InvalidConfigException if a value with the listener's prefix is invalid
     */
    public static ListenerSecurity of(String listener, SecurityProtocol protocol, Map<String, String> properties) {
        ListenerSecurity security = new ListenerSecurity(
                listener, protocol, new TreeMap<>(properties), below(prefix(listener), properties));
        // The values of the node were checked before.
        security.ownValues();
        return security;
    }

    private static String prefix(String listener) {
        return PREFIX + listener.toLowerCase(Locale.ROOT) + ".";
    }

    private static SortedMap<String, String> below(String prefix, Map<String, String> properties) {
        SortedMap<String, String> found = new TreeMap<>();
        properties.forEach((name, value) -> {
            if (name.startsWith(prefix)) {
                found.put(name.substring(prefix.length()), value);
            }
        });
        return found;
    }

    /** Returns the same listener with other values for some of its configs, by their full names. */
    public ListenerSecurity with(Map<String, String> changes) {
        SortedMap<String, String> changed = new TreeMap<>(own);
        changed.putAll(below(prefix(listener), changes));
        return new ListenerSecurity(listener, protocol, nodeWide, changed);
    }

    /** Returns the full name of a config of this listener, for messages. */
    public String nameOf(String config) {
        return prefix(listener) + config;
    }

    /** Returns the values for this listener. */
    public ConfigValues values() {
        return parse(own);
    }

    /** Returns the values that have this listener's prefix or the default, but not those of the node. */
    public ConfigValues ownValues() {
        return BrokerConfigs.DEFINITION.parse(own);
    }

    /** Returns the values for one SASL mechanism on this listener. */
    public ConfigValues valuesOf(String mechanism) {
        SortedMap<String, String> overriding = new TreeMap<>(own);
        overriding.putAll(ofMechanism(mechanism));
        return parse(overriding);
    }

    /** Returns the values that have the prefixes of this listener and of a SASL mechanism, or the default. */
    public ConfigValues ownValuesOf(String mechanism) {
        return BrokerConfigs.DEFINITION.parse(ofMechanism(mechanism));
    }

    private SortedMap<String, String> ofMechanism(String mechanism) {
        return below(mechanism.toLowerCase(Locale.ROOT) + ".", own);
    }

    private ConfigValues parse(SortedMap<String, String> overriding) {
        SortedMap<String, String> all = new TreeMap<>(nodeWide);
        all.putAll(overriding);
        return ReleaseConfigs.of(nodeWide).broker().parse(all);
    }

    @Override
    public String toString() {
        return listener + ":" + protocol;
    }
}
