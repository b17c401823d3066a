package io.tidemark.internal.content.layout;

import io.tidemark.broker.config.BrokerConfigs;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The ids and addresses that the configs of a cluster ask for.
 *
 * @param firstBrokerId the id of the first broker
 * @param clusterId the id of the cluster; null for a random one
 * @param listeners the listeners for clients that the configs name, by name in upper case
 * @param logDirectories those of each broker
 */
public record DeclaredLayout(
        int firstBrokerId,
        @Nullable String clusterId,
        SortedMap<String, DeclaredListener> listeners,
        LogDirectories logDirectories) {
    /** The port of the listener for clients, as in Kafka before 3.0; or a list with the port of each broker. */
    public static final String PORT = "port";

    /** The ids of the brokers that are stopped when the cluster has started. */
    public static final String STOPPED_BROKERS = "tidemark.brokers.stopped";

    /** The type of the files in which clients get their keys and certificates. */
    public static final String CLIENT_STORES = "tidemark.client.stores";

    /** The configs that describe the layout. Each node gets its own values for them. */
    public static final Set<String> CONFIGS = Set.of(
            PORT,
            CLIENT_STORES,
            STOPPED_BROKERS,
            BrokerConfigs.NODE_ID,
            BrokerConfigs.BROKER_ID,
            BrokerConfigs.CLUSTER_ID,
            BrokerConfigs.PROCESS_ROLES,
            BrokerConfigs.LISTENERS,
            BrokerConfigs.ADVERTISED_LISTENERS,
            BrokerConfigs.LISTENER_SECURITY_PROTOCOL_MAP,
            BrokerConfigs.CONTROLLER_LISTENER_NAMES,
            BrokerConfigs.CORDONED_LOG_DIRS,
            BrokerConfigs.LOG_DIRS,
            BrokerConfigs.LOG_DIR);

    /** The configs whose folders the fixture replaces with folders of the cluster. */
    public static final Set<String> FOLDERS = Set.of(BrokerConfigs.LOG_DIRS, BrokerConfigs.LOG_DIR);

    /** Higher ids belong to separate controllers. */
    public static final int MAX_BROKER_ID = 1000;

    /**
     * Reads the layout of a cluster.
     *
     * @param protocol the security protocol of the cluster, which is also the name of its listener for clients
     * @throws IllegalArgumentException if these brokers cannot have it
     */
    public static DeclaredLayout of(Map<String, String> config, int brokers, String protocol) {
        String clusterId = config.getOrDefault(BrokerConfigs.CLUSTER_ID, "").strip();
        return new DeclaredLayout(
                firstBrokerId(config, brokers),
                clusterId.isEmpty() ? null : clusterId,
                new ListenerReader(config, protocol).read(brokers),
                LogDirectories.of(config));
    }

    /** Returns true if {@link #of} accepts these configs. */
    public static boolean isValid(Map<String, String> config, int brokers, String protocol) {
        try {
            of(config, brokers, protocol);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Returns true if the configs name the port of a listener. */
    public boolean hasFixedPort() {
        return listeners.values().stream()
                .flatMap(listener -> listener.ports().stream())
                .anyMatch(port -> port != 0);
    }

    /** Returns the security protocol of a listener for clients, in a cluster with the given one. */
    public static String protocolOf(String listener, Map<String, String> config, String protocol) {
        return new ListenerReader(config, protocol).protocol(listener);
    }

    /** Returns the configs that are the same on all nodes. */
    public static SortedMap<String, String> commonPart(Map<String, String> config) {
        SortedMap<String, String> common = new TreeMap<>(config);
        common.keySet().removeAll(CONFIGS);
        return common;
    }

    /** @throws IllegalArgumentException if the ids of these brokers would not be valid */
    public static int firstBrokerId(Map<String, String> config, int brokers) {
        // -1 is Kafka's default of broker.id.
        int nodeId = Integer.parseInt(
                config.getOrDefault(BrokerConfigs.NODE_ID, "-1").strip());
        int brokerId = Integer.parseInt(
                config.getOrDefault(BrokerConfigs.BROKER_ID, "-1").strip());
        if (nodeId != -1 && brokerId != -1 && nodeId != brokerId) {
            throw new IllegalArgumentException("Config node.id is [" + nodeId + "], and broker.id is [" + brokerId
                    + "]; both are the id of the first broker, so remove one");
        }
        int id = nodeId != -1 ? nodeId : brokerId != -1 ? brokerId : 1;
        int max = MAX_BROKER_ID - brokers + 1;
        if (id < 0 || id > max) {
            throw new IllegalArgumentException("The first of " + brokers + " brokers cannot have the id [" + id
                    + "]: higher ids than " + MAX_BROKER_ID + " belong to controllers; set node.id from 0 to " + max);
        }
        return id;
    }
}
