package io.tidemark.internal.nodes.backends.apache;

import io.tidemark.broker.BrokerConfig;
import io.tidemark.broker.BrokerConfig.ListenerConfig;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.types.SecurityProtocol;
import io.tidemark.internal.nodes.backends.NodeSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Adapts the security of a node's configuration where Apache Kafka needs other configs than Tidemark's own nodes. */
final class KafkaSecurity {
    private static final String MECHANISMS = "sasl.enabled.mechanisms";
    private static final String CLIENT_AUTHENTICATION = "ssl.client.auth";
    private static final String ANONYMOUS = "User:ANONYMOUS";
    private static final String PACKAGE = "org.apache.kafka.common.security.";

    /** The mechanisms whose users are not in the configuration. Kafka requires a login module for them nevertheless. */
    private static final Map<String, String> MODULES = Map.of(
            "SCRAM-SHA-256", PACKAGE + "scram.ScramLoginModule required;",
            "SCRAM-SHA-512", PACKAGE + "scram.ScramLoginModule required;",
            "OAUTHBEARER", PACKAGE + "oauthbearer.OAuthBearerLoginModule required;");

    private final BrokerConfig config;
    private final SortedMap<String, String> properties;

    private KafkaSecurity(BrokerConfig config, NodeSpec spec) {
        this.config = config;
        this.properties = new TreeMap<>(spec.properties());
    }

    /**
     * Returns the configuration for Apache Kafka.
     *
     * @throws UnsupportedOperationException if clients without a login would have rights
     */
    static NodeSpec adapt(NodeSpec spec, BrokerConfig config) {
        KafkaSecurity security = new KafkaSecurity(config, spec);
        security.clientListeners().forEach(security::addLoginModules);
        if (!security.properties
                .getOrDefault(BrokerConfigs.AUTHORIZER_CLASS_NAME, "")
                .isBlank()) {
            security.trustNodes();
        }
        return new NodeSpec(spec.nodeId(), security.properties, spec.seed());
    }

    private List<ListenerConfig> clientListeners() {
        List<ListenerConfig> listeners = new ArrayList<>(config.listeners());
        listeners.removeIf(listener -> config.controllerListenerNames().contains(listener.name())
                || listener.name().equals(config.interBrokerListenerName()));
        return listeners;
    }

    private void addLoginModules(ListenerConfig listener) {
        if (!config.securityProtocol(listener.name()).hasLogin()) {
            return;
        }
        for (String mechanism : properties.getOrDefault(MECHANISMS, "").split(",")) {
            String module = MODULES.get(mechanism.strip());
            if (module != null) {
                properties.putIfAbsent(
                        "listener.name." + listener.name().toLowerCase(Locale.ROOT) + "."
                                + mechanism.strip().toLowerCase(Locale.ROOT) + ".sasl.jaas.config",
                        module);
            }
        }
    }

    /**
     * Gives all rights to anonymous connections. These are the nodes and the fixture, which have listeners of their own
     * without a login, as long as every client logs in.
     */
    private void trustNodes() {
        for (ListenerConfig listener : clientListeners()) {
            if (!config.securityProtocol(listener.name()).hasLogin()
                    && !"required".equals(properties.get(CLIENT_AUTHENTICATION))) {
                throw new UnsupportedOperationException("Apache Kafka cannot check the rights of clients on listener ["
                        + listener.name() + "], because they do not log in, and nodes do not either. Choose a security"
                        + " with users, for example PLAIN, or run this test on Tidemark");
            }
        }
        properties.merge(BrokerConfigs.SUPER_USERS, ANONYMOUS, (users, nodes) -> users + ";" + nodes);
        properties.computeIfPresent(
                BrokerConfigs.LISTENER_SECURITY_PROTOCOL_MAP,
                (name, protocols) -> Arrays.stream(protocols.split(","))
                        .map(this::withoutLoginOfNodes)
                        .collect(Collectors.joining(",")));
    }

    private String withoutLoginOfNodes(String protocol) {
        String listener = protocol.substring(0, protocol.indexOf(':'));
        return config.controllerListenerNames().contains(listener)
                ? listener + ":" + SecurityProtocol.PLAINTEXT
                : protocol;
    }
}
