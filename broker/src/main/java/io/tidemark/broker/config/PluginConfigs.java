package io.tidemark.broker.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The configs that name classes of the user, which a node loads: policies, assignors, remote stores, authorizers and principal builders. */
public final class PluginConfigs {
    public static final String CREATE_TOPIC_POLICY = "create.topic.policy.class.name";
    public static final String ALTER_CONFIG_POLICY = "alter.config.policy.class.name";
    public static final String CONSUMER_ASSIGNORS = "group.consumer.assignors";
    public static final String SHARE_ASSIGNORS = "group.share.assignors";
    public static final String REMOTE_STORE = "remote.log.storage.manager.class.name";
    public static final String REMOTE_STORE_PATH = "remote.log.storage.manager.class.path";
    public static final String PRINCIPAL_BUILDER = "principal.builder.class";

    /** Marks a setting of a plugin, so that it is not taken for a mistyped config. Plugins get the name without it. */
    public static final String SETTING_PREFIX = "tidemark.plugin.";

    private static final String KAFKA_ASSIGNORS = "org.apache.kafka.coordinator.group.assignor.";

    static final String DEFAULT_PRINCIPAL_BUILDER =
            "org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder";
    private static final String STANDARD_AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

    private PluginConfigs() {}

    /** Returns the names of all classes of the user in the properties of a node. */
    public static List<String> classNames(Map<String, String> properties) {
        List<String> names = new ArrayList<>();
        for (String config :
                List.of(CREATE_TOPIC_POLICY, ALTER_CONFIG_POLICY, CONSUMER_ASSIGNORS, SHARE_ASSIGNORS, REMOTE_STORE)) {
            for (String item : properties.getOrDefault(config, "").split(",", -1)) {
                if (isClassName(shortName(item.strip()))) {
                    names.add(item.strip());
                }
            }
        }
        properties.forEach((config, value) -> {
            boolean isOfSecurity =
                    config.equals(BrokerConfigs.AUTHORIZER_CLASS_NAME) || config.endsWith(PRINCIPAL_BUILDER);
            if (isOfSecurity && isOfUser(value.strip())) {
                names.add(value.strip());
            }
        });
        return names;
    }

    /** Returns whether an authorizer or a principal builder is named, and is not one of Kafka that is built in. */
    public static boolean isOfUser(String className) {
        return !className.isEmpty()
                && !className.equals(STANDARD_AUTHORIZER)
                && !className.equals(DEFAULT_PRINCIPAL_BUILDER);
    }

    /** Returns the name of a built-in assignor for the name of its class in Kafka, and every other name unchanged. */
    public static String shortName(String assignor) {
        return switch (assignor) {
            case KAFKA_ASSIGNORS + "UniformAssignor" -> "uniform";
            case KAFKA_ASSIGNORS + "RangeAssignor" -> "range";
            case KAFKA_ASSIGNORS + "SimpleAssignor" -> "simple";
            default -> assignor;
        };
    }

    /** Returns whether a name is that of a plugin's setting. Those of tiered storage have Kafka's default prefixes. */
    public static boolean isSetting(String name) {
        return name.startsWith(SETTING_PREFIX) || name.startsWith("rsm.config.") || name.startsWith("rlmm.config.");
    }

    /** Returns the name under which plugins get a property of their node. */
    public static String withoutPrefix(String name) {
        return name.startsWith(SETTING_PREFIX) ? name.substring(SETTING_PREFIX.length()) : name;
    }

    static boolean isClassName(String name) {
        return name.indexOf('.') > 0;
    }
}
