package io.tidemark.broker;

import io.tidemark.broker.api.access.AuthorizerPlugin;
import io.tidemark.broker.api.security.PrincipalPlugin;
import io.tidemark.broker.controller.Policies;
import io.tidemark.broker.group.assignment.PartitionAssignor;
import io.tidemark.broker.log.remote.RemoteStore;
import java.util.Map;

/**
 * Creates the plugins of one start of a node: classes of the user that implement interfaces of Apache Kafka. The broker has
 * no Kafka jar, so the implementation is in {@code tidemark-fixture-core}, where {@link java.util.ServiceLoader} finds it.
 *
 * <p>The methods take the name of the class and the properties of the node. They throw
 * {@link io.tidemark.broker.config.InvalidConfigException} if the class cannot be loaded or configured.
 */
@org.jetbrains.annotations.ApiStatus.Internal
public interface PluginLoader extends AutoCloseable {
    Policies.Policy<Policies.NewTopic> topicPolicy(String className, Map<String, String> properties);

    Policies.Policy<Policies.ConfigChange> configPolicy(String className, Map<String, String> properties);

    /** @param config the config that names the class, which tells the type of the groups */
    PartitionAssignor assignor(String config, String className, Map<String, String> properties);

    /** @param classPath jars and folders for a class loader of the store's own; empty for the node's class loader */
    RemoteStore remoteStore(String className, String classPath, Map<String, ?> properties);

    AuthorizerPlugin authorizer(String className, Map<String, String> properties);

    PrincipalPlugin principalBuilder(String className, Map<String, String> properties);

    /** Closes the plugins. Thread-safe; calling it again has no effect. */
    @Override
    void close();
}
