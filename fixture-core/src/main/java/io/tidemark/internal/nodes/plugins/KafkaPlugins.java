package io.tidemark.internal.nodes.plugins;

import io.tidemark.broker.PluginLoader;
import io.tidemark.broker.acl.StandardAuthorizer;
import io.tidemark.broker.api.access.AuthorizerPlugin;
import io.tidemark.broker.api.security.PrincipalPlugin;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.InvalidConfigException;
import io.tidemark.broker.config.PluginConfigs;
import io.tidemark.broker.controller.Policies;
import io.tidemark.broker.group.assignment.PartitionAssignor;
import io.tidemark.broker.log.remote.RemoteStore;
import java.lang.reflect.InvocationTargetException;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.common.Configurable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates, configures and closes the plugins of a node. A node finds this class if one of its configs names a plugin:
 *
 * <pre>{@code
 * Cluster.builder().config("create.topic.policy.class.name", TopicRules.class.getName()).start();
 * }</pre>
 */
public final class KafkaPlugins implements PluginLoader {
    private static final Logger LOG = LoggerFactory.getLogger(KafkaPlugins.class);
    private static final String POLICIES = "org.apache.kafka.server.policy.";
    private static final String REMOTE_STORE = "org.apache.kafka.server.log.remote.storage.RemoteStorageManager";
    private static final String ASSIGNORS = "org.apache.kafka.coordinator.group.api.assignor.";
    private static final String AUTHORIZER = "org.apache.kafka.server.authorizer.Authorizer";
    private static final String METADATA_AUTHORIZER = "org.apache.kafka.metadata.authorizer.ClusterMetadataAuthorizer";
    private static final String PRINCIPALS = "org.apache.kafka.common.security.auth.";

    private final Queue<AutoCloseable> open = new ConcurrentLinkedQueue<>();

    @Override
    public Policies.Policy<Policies.NewTopic> topicPolicy(String className, Map<String, String> properties) {
        return KafkaPolicies.ofTopics(
                create(PluginConfigs.CREATE_TOPIC_POLICY, className, POLICIES + "CreateTopicPolicy", properties));
    }

    @Override
    public Policies.Policy<Policies.ConfigChange> configPolicy(String className, Map<String, String> properties) {
        return KafkaPolicies.ofConfigs(
                create(PluginConfigs.ALTER_CONFIG_POLICY, className, POLICIES + "AlterConfigPolicy", properties));
    }

    @Override
    public PartitionAssignor assignor(String config, String className, Map<String, String> properties) {
        String type = config.equals(PluginConfigs.SHARE_ASSIGNORS)
                ? "ShareGroupPartitionAssignor"
                : "ConsumerGroupPartitionAssignor";
        return KafkaAssignor.of(create(config, className, ASSIGNORS + type, properties));
    }

    @Override
    public RemoteStore remoteStore(String className, String classPath, Map<String, ?> properties) {
        Thread thread = Thread.currentThread();
        ClassLoader ofNode = thread.getContextClassLoader();
        PluginClassLoader own = new PluginClassLoader(classPath, ofNode);
        thread.setContextClassLoader(own);
        try {
            return KafkaRemoteStore.of(create(PluginConfigs.REMOTE_STORE, className, REMOTE_STORE, properties), own);
        } finally {
            thread.setContextClassLoader(ofNode);
            open.add(own);
        }
    }

    @Override
    public AuthorizerPlugin authorizer(String className, Map<String, String> properties) {
        if (className.startsWith("kafka.security.")) {
            throw new InvalidConfigException("Config " + BrokerConfigs.AUTHORIZER_CLASS_NAME + " names the class ["
                    + className + "], which needs ZooKeeper; use " + StandardAuthorizer.CLASS_NAME);
        }
        Object plugin = create(BrokerConfigs.AUTHORIZER_CLASS_NAME, className, AUTHORIZER, properties);
        return new KafkaAuthorizer(plugin, isInstance(plugin, METADATA_AUTHORIZER));
    }

    @Override
    public PrincipalPlugin principalBuilder(String className, Map<String, String> properties) {
        Object plugin =
                create(PluginConfigs.PRINCIPAL_BUILDER, className, PRINCIPALS + "KafkaPrincipalBuilder", properties);
        if (!isInstance(plugin, PRINCIPALS + "KafkaPrincipalSerde")) {
            throw new InvalidConfigException(
                    "Config " + PluginConfigs.PRINCIPAL_BUILDER + " names the class [" + className
                            + "], which must also implement KafkaPrincipalSerde, because brokers forward requests to controllers");
        }
        return new KafkaPrincipals(plugin, properties.getOrDefault("sasl.oauthbearer.scope.claim.name", "scope"));
    }

    /** @param type the name of an interface that the user's jars of Kafka may lack */
    private static boolean isInstance(Object plugin, String type) {
        try {
            return Class.forName(type, false, plugin.getClass().getClassLoader())
                    .isInstance(plugin);
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    /** @param type the name of Kafka's interface, whose jar may be missing */
    private Object create(String config, String className, String type, Map<String, ?> properties) {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        String problem = "Config " + config + " names the class [" + className + "], ";
        try {
            Class<?> found = Class.forName(className, false, loader);
            if (Class.forName(type, false, loader).isAssignableFrom(found)) {
                return configured(found.getConstructor().newInstance(), properties);
            }
        } catch (ClassNotFoundException | NoClassDefFoundError e) {
            throw invalid(problem + "but [" + e.getMessage() + "] is not on the class path of the node", e);
        } catch (NoSuchMethodException | IllegalAccessException | InstantiationException e) {
            throw invalid(problem + "which must be public and have a public constructor without parameters", e);
        } catch (InvocationTargetException | RuntimeException | LinkageError e) {
            Throwable cause = e instanceof RuntimeException ? e : Objects.requireNonNullElse(e.getCause(), e);
            throw invalid(problem + "which failed to start: " + cause, cause);
        }
        throw new InvalidConfigException(problem + "which does not implement " + type);
    }

    private Object configured(Object plugin, Map<String, ?> properties) {
        if (plugin instanceof AutoCloseable closeable) {
            open.add(closeable);
        }
        if (plugin instanceof Configurable configurable) {
            configurable.configure(properties);
        }
        if (isInstance(plugin, "org.apache.kafka.common.metrics.Monitorable")) {
            KafkaPluginMetrics.giveTo(plugin);
        }
        return plugin;
    }

    static InvalidConfigException invalid(String message, Throwable cause) {
        InvalidConfigException invalid = new InvalidConfigException(message);
        invalid.initCause(cause);
        return invalid;
    }

    @Override
    public void close() {
        for (AutoCloseable plugin = open.poll(); plugin != null; plugin = open.poll()) {
            try {
                plugin.close();
            } catch (Exception e) {
                LOG.warn("The plugin {} failed to close", plugin.getClass().getName(), e);
            }
        }
    }
}
