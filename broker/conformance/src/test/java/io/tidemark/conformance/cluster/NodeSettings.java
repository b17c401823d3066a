package io.tidemark.conformance.cluster;

import io.tidemark.Cluster;
import io.tidemark.broker.BrokerConfig;
import io.tidemark.broker.config.TieringConfigs;
import io.tidemark.settings.ClusterSpec;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.types.Password;

/** Combines the settings of a case with the defaults of the fixture. */
final class NodeSettings {
    private NodeSettings() {}

    /**
     * Returns the settings of a case, and for all other configs what the fixture gives a cluster of that size.
     *
     * @param defaultsOff the configs that keep Apache Kafka's behaviour, or get a value as {@code name=value}
     */
    static Map<String, String> withDefaults(Map<String, String> ofCase, int brokers, Set<String> defaultsOff) {
        Cluster.Builder fixture = Cluster.builder().brokers(Math.max(1, brokers));
        if (Boolean.parseBoolean(ofCase.get(TieringConfigs.ENABLE))) {
            fixture.config(TieringConfigs.ENABLE, "true");
        }
        Map<String, String> settings = new TreeMap<>(ClusterSpec.of(fixture).config());
        Map<String, String> withoutDepartures =
                ClusterSpec.of(fixture.config("tidemark.departures", "off")).config();
        for (String name : defaultsOff) {
            String[] assignment = name.split("=", 2);
            if (assignment.length == 2) {
                settings.replace(assignment[0], assignment[1]);
                continue;
            }
            // Some of Tidemark's own configs are on unless they are set.
            settings.compute(name, (same, value) -> name.startsWith("tidemark.") ? withoutDepartures.get(name) : null);
        }
        settings.putAll(ofCase);
        return settings;
    }

    /** Leaves out the names that are no broker configs. Kafka ignores them, and the fixture takes them for typos. */
    static Map<String, String> accepted(Map<String, String> settings) {
        Map<String, String> accepted = new TreeMap<>(settings);
        BrokerConfig.of(settings, BrokerConfig.UnknownNames.TOLERATE)
                .unknownNames()
                .forEach(accepted::remove);
        return accepted;
    }

    /** Returns the values as a properties file would have them. */
    static Map<String, String> asText(Map<String, ?> values) {
        return values.entrySet().stream()
                .filter(entry -> entry.getValue() != null)
                .collect(Collectors.toMap(Map.Entry::getKey, entry -> text(entry.getValue())));
    }

    private static String text(Object value) {
        if (value instanceof Collection<?> items) {
            return items.stream().map(NodeSettings::text).collect(Collectors.joining(","));
        }
        if (value instanceof Password password) {
            return password.value();
        }
        return value instanceof Class<?> type ? type.getName() : value.toString();
    }
}
