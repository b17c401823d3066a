package io.tidemark.broker;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.ConfigDefinition;
import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.config.InvalidConfigException;
import io.tidemark.broker.config.ListenerSecurity;
import io.tidemark.broker.config.PluginConfigs;
import io.tidemark.broker.config.RelatedConfigs;
import io.tidemark.broker.config.ReleaseConfigs;
import io.tidemark.broker.controller.FeatureLevels;
import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.network.SocketSettings;
import io.tidemark.broker.security.sasl.LoginSources;
import io.tidemark.broker.security.sasl.SaslSettings;
import io.tidemark.broker.security.tls.TlsContext;
import io.tidemark.broker.types.SecurityProtocol;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The validated configuration of one node. Immutable.
 *
 * @param nodeId the node's id
 * @param isBroker whether it has the broker role
 * @param isController whether it has the controller role
 * @param listeners every listener to bind, including those of the controller role
 * @param controllerListenerNames the names of the controllers' listeners, on this node or on others
 * @param interBrokerListenerName the listener for connections between brokers
 * @param security the security of each bound listener and of the controllers' listeners
 * @param voters the voters; if only bootstrap servers are configured, one entry with node id -1 for each of them
 * @param logDirs the log directories
 * @param metadataLogDir the folder of the metadata log
 * @param clusterId the cluster's id, or null if not configured
 * @param rack the node's rack, or null if not configured
 * @param unknownNames property names that are not Kafka's, sorted
 * @param values all values, by the names in {@link BrokerConfigs}
 */
@org.jetbrains.annotations.ApiStatus.Internal
public record BrokerConfig(
        int nodeId,
        boolean isBroker,
        boolean isController,
        List<ListenerConfig> listeners,
        List<String> controllerListenerNames,
        String interBrokerListenerName,
        Map<String, ListenerSecurity> security,
        List<Voter> voters,
        List<Path> logDirs,
        Path metadataLogDir,
        @Nullable String clusterId,
        @Nullable String rack,
        List<String> unknownNames,
        ConfigValues values) {
    /** The policy for unknown property names. */
    public enum UnknownNames {
        /** Keeps unknown names in {@link #unknownNames()} for a warning, as Kafka does. */
        TOLERATE,
        /** Rejects unknown names, so that a typo in a test does not go unnoticed. */
        REJECT
    }

    /**
     * A listener: the address that it binds and the address that it advertises.
     *
     * @param name the listener's name
     * @param host the host to bind; empty for all interfaces
     * @param port the port to bind; 0 for any free port
     * @param advertisedHost the host that clients and other nodes connect to
     * @param advertisedPort the port that clients and other nodes connect to; 0 for the bound port
     */
    public record ListenerConfig(String name, String host, int port, String advertisedHost, int advertisedPort) {}

    /**
     * A voter of the metadata quorum, from {@code controller.quorum.voters}.
     *
     * @param nodeId the voter's node id
     * @param host the host of its controller listener
     * @param port the port of its controller listener
     */
    public record Voter(int nodeId, String host, int port) {}

    public BrokerConfig {
        listeners = List.copyOf(listeners);
        controllerListenerNames = List.copyOf(controllerListenerNames);
        security = Map.copyOf(security);
        voters = List.copyOf(voters);
        logDirs = List.copyOf(logDirs);
        unknownNames = List.copyOf(unknownNames);
    }

    /**
     * Parses and validates properties with Kafka's names.
     *
     * @throws InvalidConfigException if something is missing, wrong, or not supported
     */
    public static BrokerConfig of(Map<String, String> properties, UnknownNames policy) {
        ConfigDefinition definition = ReleaseConfigs.of(properties).broker();
        List<String> unknown = unknownNames(definition, properties);
        if (policy == UnknownNames.REJECT && !unknown.isEmpty()) {
            throw new InvalidConfigException(
                    "No broker config is named " + unknown + "; use Apache Kafka's names, as in server.properties");
        }
        ConfigValues values = definition.parse(properties);
        RelatedConfigs.check(values);
        Roles roles = Roles.of(values);
        // Both are parsed again later. Parsing them here reports a mistake before any file or port is opened.
        FeatureLevels.ofNewCluster(values);
        SocketSettings.of(values);
        ListenerConfigs listeners = ListenerConfigs.of(values, roles, properties);
        listeners
                .listeners()
                .forEach(listener ->
                        checkLogins(Objects.requireNonNull(listeners.security().get(listener.name()))));
        List<Voter> voters = VoterConfigs.of(values, roles);
        List<Path> logDirs = logDirs(values);
        String cordonProblem = CordonedDirectories.problem(values.listValue(BrokerConfigs.CORDONED_LOG_DIRS), values);
        if (cordonProblem != null) {
            throw new InvalidConfigException(cordonProblem);
        }
        String metadataLogDir = values.stringOrNull(BrokerConfigs.METADATA_LOG_DIR);
        return new BrokerConfig(
                roles.nodeId(),
                roles.isBroker(),
                roles.isController(),
                listeners.listeners(),
                listeners.controllerListenerNames(),
                listeners.interBrokerListenerName(),
                listeners.security(),
                voters,
                logDirs,
                metadataLogDir == null ? logDirs.getFirst() : folder(BrokerConfigs.METADATA_LOG_DIR, metadataLogDir),
                values.stringOrNull(BrokerConfigs.CLUSTER_ID),
                values.stringOrNull(BrokerConfigs.BROKER_RACK),
                unknown,
                values);
    }

    /** Returns the unknown names. Names with the prefix of a listener, a config provider or a plugin are valid. */
    private static List<String> unknownNames(ConfigDefinition definition, Map<String, String> properties) {
        List<String> unknown = new ArrayList<>(definition.unknownNames(properties));
        unknown.removeIf(name -> name.startsWith("listener.name.")
                || name.startsWith("config.providers.")
                || PluginConfigs.isSetting(name));
        return unknown;
    }

    private static List<Path> logDirs(ConfigValues values) {
        String name = values.isGiven(BrokerConfigs.LOG_DIRS) ? BrokerConfigs.LOG_DIRS : BrokerConfigs.LOG_DIR;
        List<Path> folders = new ArrayList<>();
        for (String text : values.listValue(name)) {
            folders.add(folder(name, text));
        }
        return folders;
    }

    private static Path folder(String name, String text) {
        if (text.isBlank()) {
            throw new InvalidConfigException("Config " + name + " has a folder [" + text + "]; expected a path");
        }
        return Path.of(text).normalize();
    }

    /** Reports mistakes in the configuration of logins before any file or port is opened. */
    private static void checkLogins(ListenerSecurity listener) {
        if (listener.protocol().hasLogin()) {
            SaslSettings.of(listener, LoginSources.empty());
        }
    }

    /** Returns the security protocol of a listener of this node or of the controllers. */
    public SecurityProtocol securityProtocol(String listener) {
        return securityOf(listener).protocol();
    }

    /**
     * Returns the security of a listener of this node or of the controllers.
     *
     * @throws IllegalArgumentException if it is neither
     */
    ListenerSecurity securityOf(String listener) {
        ListenerSecurity found = security.get(listener);
        if (found == null) {
            throw new IllegalArgumentException(
                    "Node " + nodeId + " does not know listener [" + listener + "]; it knows " + security.values());
        }
        return found;
    }

    /**
     * Reads the keys and certificates of the listeners with TLS, and those for connections to the controllers.
     *
     * @throws InvalidConfigException if one is missing or cannot be used
     */
    Map<String, TlsContext> tlsContexts(Disk disk) {
        Map<String, TlsContext> contexts = new TreeMap<>();
        security.forEach((name, own) -> {
            if (own.protocol().isEncrypted()) {
                contexts.put(name, listener(name) == null ? TlsContext.ofPeers(own, disk) : TlsContext.of(own, disk));
            }
        });
        return contexts;
    }

    /** Returns the listener with this name, or null if the node has none. */
    public @Nullable ListenerConfig listener(String name) {
        for (ListenerConfig listener : listeners) {
            if (listener.name().equals(name)) {
                return listener;
            }
        }
        return null;
    }
}
