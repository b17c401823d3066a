package io.tidemark.settings;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.ConfigDefinition;
import io.tidemark.broker.config.ConfigKey;
import io.tidemark.broker.config.InvalidConfigException;
import io.tidemark.broker.config.PluginConfigs;
import io.tidemark.broker.config.TopicConfigs;
import io.tidemark.names.KnownNames;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rejects unknown names and invalid values of configs before any node starts, so that a typo does not go unnoticed. */
final class ConfigCheck {
    /** The configs that only the fixture sets. */
    private static final Set<String> RESERVED = new TreeSet<>(Set.of(
            BrokerConfigs.NODE_ID,
            BrokerConfigs.BROKER_ID,
            BrokerConfigs.PROCESS_ROLES,
            BrokerConfigs.LISTENERS,
            BrokerConfigs.ADVERTISED_LISTENERS,
            BrokerConfigs.LISTENER_SECURITY_PROTOCOL_MAP,
            BrokerConfigs.INTER_BROKER_LISTENER_NAME,
            BrokerConfigs.CONTROLLER_LISTENER_NAMES,
            BrokerConfigs.CONTROLLER_QUORUM_VOTERS,
            BrokerConfigs.CONTROLLER_QUORUM_BOOTSTRAP_SERVERS,
            BrokerConfigs.LOG_DIRS,
            BrokerConfigs.LOG_DIR,
            BrokerConfigs.METADATA_LOG_DIR,
            BrokerConfigs.CLUSTER_ID));

    /** A config of one listener, or of one SASL mechanism on it. */
    private static final Pattern OF_LISTENER =
            Pattern.compile("listener\\.name\\.[^.]+\\.(?:(?:plain|scram-sha-256|scram-sha-512|oauthbearer)\\.)?(.+)");

    private ConfigCheck() {}

    static void broker(String name, String value) {
        if (RESERVED.contains(name)) {
            throw new IllegalArgumentException("Config [" + name
                    + "] is set by the fixture; use brokers(), controllers(), combined(), listeners() or"
                    + " directory() instead");
        }
        if (name.equals(Departures.SETTING)) {
            Departures.parse(value);
            return;
        }
        if (PluginConfigs.isSetting(name)) {
            return;
        }
        Matcher ofListener = OF_LISTENER.matcher(name);
        String known = ofListener.matches() ? ofListener.group(1) : name;
        check(BrokerConfigs.DEFINITION, "a broker config of Apache Kafka", "", known, value);
    }

    static void topic(TopicSpec topic) {
        String where = topic.name() == null ? "" : " of topic [" + topic.name() + "]";
        for (Map.Entry<String, String> entry : topic.config().entrySet()) {
            check(TopicConfigs.DEFINITION, "a topic config of Apache Kafka", where, entry.getKey(), entry.getValue());
        }
    }

    private static void check(ConfigDefinition known, String kind, String where, String name, String value) {
        if (known.key(name) == null) {
            String nearest = KnownNames.nearest(
                    known.keys().stream().map(ConfigKey::name).toList(), name);
            throw new IllegalArgumentException("Config [" + name + "]" + where + " is not " + kind
                    + (nearest == null
                            ? "; look its name up in Kafka's documentation"
                            : "; did you mean [" + nearest + "]?"));
        }
        try {
            known.parse(Map.of(name, value));
        } catch (InvalidConfigException e) {
            throw new IllegalArgumentException(e.getMessage() + (where.isEmpty() ? "" : " (" + where.strip() + ")"), e);
        }
    }
}
