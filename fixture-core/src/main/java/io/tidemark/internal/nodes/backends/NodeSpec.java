package io.tidemark.internal.nodes.backends;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.types.HostPort;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/**
 * The configuration that a backend needs to run one node.
 *
 * <pre>{@code
 * NodeSpec spec = NodeSpec.of(1, Map.of("process.roles", "broker", "node.id", "1"), 42);
 * }</pre>
 *
 * @param nodeId Kafka's {@code node.id}
 * @param properties the complete configuration by Kafka's names, including addresses and folders
 * @param seed the seed for the node's random choices
 */
public record NodeSpec(int nodeId, SortedMap<String, String> properties, long seed) {
    private static final String SEPARATOR = "://";

    public NodeSpec {
        properties = Collections.unmodifiableSortedMap(new TreeMap<>(properties));
    }

    public static NodeSpec of(int nodeId, Map<String, String> properties, long seed) {
        return new NodeSpec(nodeId, new TreeMap<>(properties), seed);
    }

    /**
     * Returns the same configuration with listeners at other addresses, which advertise the same addresses as before.
     *
     * @param addresses returns the new {@code host:port} of a listener, for its name and its present address
     */
    public NodeSpec listeningAt(BinaryOperator<String> addresses) {
        Map<String, String> listeners = addresses(properties.getOrDefault(BrokerConfigs.LISTENERS, ""));
        Map<String, String> advertised = new LinkedHashMap<>(listeners);
        advertised.putAll(addresses(properties.getOrDefault(BrokerConfigs.ADVERTISED_LISTENERS, "")));
        listeners.replaceAll(addresses);
        SortedMap<String, String> changed = new TreeMap<>(properties);
        changed.put(BrokerConfigs.LISTENERS, text(listeners));
        changed.put(BrokerConfigs.ADVERTISED_LISTENERS, text(advertised));
        return new NodeSpec(nodeId, changed, seed);
    }

    private static Map<String, String> addresses(String listeners) {
        Map<String, String> addresses = new LinkedHashMap<>();
        Arrays.stream(listeners.split(","))
                .map(String::strip)
                .filter(listener -> listener.contains(SEPARATOR))
                .map(listener -> listener.split(SEPARATOR, 2))
                .forEach(parts -> addresses.put(parts[0], parts[1]));
        return addresses;
    }

    private static String text(Map<String, String> addresses) {
        return addresses.entrySet().stream()
                .map(listener -> listener.getKey() + SEPARATOR + listener.getValue())
                .collect(Collectors.joining(","));
    }

    /** Returns the ports of the node's listeners. */
    public Set<Integer> ports() {
        return Arrays.stream(
                        properties.getOrDefault(BrokerConfigs.LISTENERS, "").split(","))
                .filter(listener -> listener.contains(":"))
                .map(HostPort::portOf)
                .collect(Collectors.toSet());
    }
}
