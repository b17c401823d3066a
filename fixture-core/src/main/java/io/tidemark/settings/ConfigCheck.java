package io.tidemark.settings;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.ConfigDefinition;
import io.tidemark.broker.config.ConfigKey;
import io.tidemark.broker.config.InvalidConfigException;
import io.tidemark.broker.config.PluginConfigs;
import io.tidemark.broker.config.ReleaseConfigs;
import io.tidemark.internal.content.layout.DeclaredLayout;
import io.tidemark.internal.support.names.KnownNames;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Rejects unknown names and invalid values of configs before any node starts, so that a typo does not go unnoticed. */
final class ConfigCheck {
    private static final String BROKER_CONFIG = "a broker config of Apache Kafka";

    private static final Set<String> OF_FIXTURE = Set.of(
            Departures.SETTING, DeclaredLayout.PORT, DeclaredLayout.STOPPED_BROKERS, DeclaredLayout.CLIENT_STORES);

    /** A config of one listener, or of one SASL mechanism on it. */
    private static final Pattern OF_LISTENER =
            Pattern.compile("listener\\.name\\.[^.]+\\.(?:(?:plain|scram-sha-256|scram-sha-512|oauthbearer)\\.)?(.+)");

    private ConfigCheck() {}

    static boolean isBrokerName(String name) {
        return isOwn(name) || BrokerConfigs.DEFINITION.key(withoutListener(name)) != null;
    }

    static IllegalArgumentException unknownBrokerName(String name) {
        return unknown(BrokerConfigs.DEFINITION, BROKER_CONFIG, "", withoutListener(name));
    }

    /** Returns the broker config of which an unknown name may be a typo, or null. */
    static @Nullable String nearestBrokerName(String name) {
        return nearest(BrokerConfigs.DEFINITION, withoutListener(name));
    }

    static void broker(ReleaseConfigs release, String name, String value) {
        if (name.equals(Departures.SETTING)) {
            Departures.parse(value);
        }
        if (name.equals(DeclaredLayout.CLIENT_STORES) && !value.strip().matches("(?i)PKCS12|JKS|PEM")) {
            throw new IllegalArgumentException(name + " cannot be [" + value + "]: set it to PKCS12, JKS or PEM");
        }
        if (!isOwn(name)) {
            check(release.broker(), BROKER_CONFIG, "", withoutListener(name), value);
        }
        if (name.equals(BrokerConfigs.PROCESS_ROLES) && !value.contains("broker")) {
            throw new IllegalArgumentException("Config process.roles is [" + value
                    + "], but the configs of a cluster describe its brokers; expected broker or broker,controller");
        }
    }

    /** Returns true for the settings of the fixture and of plugins, which the broker's definition does not have. */
    private static boolean isOwn(String name) {
        return OF_FIXTURE.contains(name) || PluginConfigs.isSetting(name);
    }

    private static String withoutListener(String name) {
        Matcher ofListener = OF_LISTENER.matcher(name);
        return ofListener.matches() ? ofListener.group(1) : name;
    }

    static void topic(TopicSpec topic, ReleaseConfigs release) {
        String where = topic.name() == null ? "" : " of topic [" + topic.name() + "]";
        for (Map.Entry<String, String> entry : topic.config().entrySet()) {
            if (release.topic().key(entry.getKey()) != null && !release.topic().has(entry.getKey())) {
                throw new IllegalArgumentException(
                        "Config [" + entry.getKey() + "]" + where
                                + " is newer than the release of Kafka that this cluster stands for; remove it, or choose a later release");
            }
            check(release.topic(), "a topic config of Apache Kafka", where, entry.getKey(), entry.getValue());
        }
    }

    private static IllegalArgumentException unknown(ConfigDefinition known, String kind, String where, String name) {
        String nearest = nearest(known, name);
        return new IllegalArgumentException("Config [" + name + "]" + where + " is not " + kind
                + (nearest == null
                        ? "; look its name up in Kafka's documentation"
                        : "; did you mean [" + nearest + "]?"));
    }

    private static @Nullable String nearest(ConfigDefinition known, String name) {
        return KnownNames.nearest(known.keys().stream().map(ConfigKey::name).toList(), name);
    }

    private static void check(ConfigDefinition known, String kind, String where, String name, String value) {
        if (known.key(name) == null) {
            throw unknown(known, kind, where, name);
        }
        try {
            known.parse(Map.of(name, value));
        } catch (InvalidConfigException e) {
            throw new IllegalArgumentException(e.getMessage() + (where.isEmpty() ? "" : " (" + where.strip() + ")"), e);
        }
    }
}
