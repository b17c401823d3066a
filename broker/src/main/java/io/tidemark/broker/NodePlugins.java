package io.tidemark.broker;

import io.tidemark.broker.api.access.AuthorizerPlugin;
import io.tidemark.broker.api.security.PrincipalPlugin;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.InvalidConfigException;
import io.tidemark.broker.config.PluginConfigs;
import io.tidemark.broker.config.TieringConfigs;
import io.tidemark.broker.controller.Policies;
import io.tidemark.broker.group.Assignors;
import io.tidemark.broker.group.assignment.PartitionAssignor;
import io.tidemark.broker.log.remote.RemoteStore;
import io.tidemark.broker.tiering.TieringSettings;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The plugins of one start of a node. A node whose configs name no class loads nothing. */
final class NodePlugins {
    private final BrokerConfig config;
    private final Map<String, PartitionAssignor> customAssignors = new TreeMap<>();
    private Policies policies = Policies.NONE;
    private @Nullable RemoteStore remoteStore;
    private final Map<String, PrincipalPlugin> principalBuilders = new TreeMap<>();
    private @Nullable AuthorizerPlugin brokerAuthorizer;
    private @Nullable AuthorizerPlugin controllerAuthorizer;
    private volatile @Nullable PluginLoader loader;

    NodePlugins(BrokerConfig config) {
        this.config = config;
    }

    /**
     * Loads the classes that the roles of the node need, with the context class loader. Called before the loop starts.
     *
     * @throws InvalidConfigException if one cannot be loaded
     */
    void load() {
        loadSecurity();
        if (config.isController()) {
            String ofTopics = given(PluginConfigs.CREATE_TOPIC_POLICY);
            String ofConfigs = given(PluginConfigs.ALTER_CONFIG_POLICY);
            policies = new Policies(
                    ofTopics.isEmpty() ? policies.topics() : loader(ofTopics).topicPolicy(ofTopics, properties()),
                    ofConfigs.isEmpty() ? policies.configs() : loader(ofConfigs).configPolicy(ofConfigs, properties()));
        }
        if (config.isBroker()) {
            loadAssignors(PluginConfigs.CONSUMER_ASSIGNORS);
            loadAssignors(PluginConfigs.SHARE_ASSIGNORS);
            String store = given(PluginConfigs.REMOTE_STORE);
            if (!store.isEmpty() && config.values().booleanValue(TieringConfigs.ENABLE)) {
                remoteStore = loader(store)
                        .remoteStore(
                                store,
                                given(PluginConfigs.REMOTE_STORE_PATH),
                                TieringSettings.ofStore(config.values(), config.nodeId()));
            }
        }
    }

    /** As in Kafka, each role has its own authorizer. */
    private void loadSecurity() {
        String authorizer = given(BrokerConfigs.AUTHORIZER_CLASS_NAME);
        if (PluginConfigs.isOfUser(authorizer)) {
            controllerAuthorizer =
                    config.isController() ? loader(authorizer).authorizer(authorizer, properties()) : null;
            brokerAuthorizer = config.isBroker() ? loader(authorizer).authorizer(authorizer, properties()) : null;
        }
        for (BrokerConfig.ListenerConfig listener : config.listeners()) {
            Map<String, String> own = config.securityOf(listener.name()).own();
            String builder = own.getOrDefault(PluginConfigs.PRINCIPAL_BUILDER, given(PluginConfigs.PRINCIPAL_BUILDER))
                    .strip();
            if (PluginConfigs.isOfUser(builder)) {
                Map<String, String> properties = properties();
                properties.putAll(own);
                principalBuilders.put(listener.name(), loader(builder).principalBuilder(builder, properties));
            }
        }
    }

    private void loadAssignors(String name) {
        for (String className : PluginConfigs.classNames(Map.of(name, given(name)))) {
            customAssignors.put(className, loader(className).assignor(name, className, properties()));
        }
    }

    private String given(String name) {
        return config.values().given().getOrDefault(name, "").strip();
    }

    private Map<String, String> properties() {
        Map<String, String> properties = new TreeMap<>(config.values().given());
        config.values().unknown().forEach((name, value) -> properties.put(PluginConfigs.withoutPrefix(name), value));
        return properties;
    }

    private PluginLoader loader(String className) {
        PluginLoader found = loader;
        if (found == null) {
            found = ServiceLoader.load(PluginLoader.class)
                    .findFirst()
                    .orElseThrow(() -> new InvalidConfigException("Node " + config.nodeId() + " cannot load the class ["
                            + className + "]; add tidemark-fixture-core to its class path, or use tidemark.jar"));
            loader = found;
        }
        return found;
    }

    /** Returns the store of the user, or null if the configs name none. */
    @Nullable
    RemoteStore remoteStore() {
        return remoteStore;
    }

    @Nullable
    AuthorizerPlugin brokerAuthorizer() {
        return brokerAuthorizer;
    }

    @Nullable
    AuthorizerPlugin controllerAuthorizer() {
        return controllerAuthorizer;
    }

    boolean hasPrincipalBuilder() {
        return !principalBuilders.isEmpty();
    }

    @Nullable
    PrincipalPlugin principalBuilder(String listener) {
        return principalBuilders.get(listener);
    }

    Policies policies() {
        return policies;
    }

    Assignors assignors() {
        return Assignors.of(config.values(), customAssignors);
    }

    /** Closes the plugins, also after a kill: their threads would outlive the node in this JVM. Thread-safe. */
    void close() {
        PluginLoader used = loader;
        if (used != null) {
            used.close();
        }
    }
}
