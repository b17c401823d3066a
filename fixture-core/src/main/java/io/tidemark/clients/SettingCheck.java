package io.tidemark.clients;

import io.tidemark.internal.support.names.KnownNames;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses a setting of a client that is one typo away from a known one, and warns about other unknown ones, which may be those of
 * another version of Kafka. Kafka's clients report both only at INFO since 3.6. The warning appears in the evidence of a failed test.
 */
final class SettingCheck {
    private static final Logger LOG = LoggerFactory.getLogger(SettingCheck.class);

    /** Settings that end with these words name a class that may read additional settings. */
    private static final Set<String> PLUGINS =
            Set.of("serializer", "deserializer", "class", "classes", "reporters", "strategy", "providers");

    /** The maximum number of changed letters for a name to be suggested as a correction. */
    private static final int MOST_CHANGES = 3;

    private SettingCheck() {}

    /**
     * Logs and records a warning for each unknown setting.
     *
     * @param client the client and its injection point, for example
     *     {@code Producer of parameter [producer] of OrdersTest.sends}
     * @param known the names of the settings that this type of client reads
     * @throws IllegalArgumentException if a name is mistyped
     */
    static void warn(TargetCluster cluster, String client, Map<String, ?> settings, Set<String> known) {
        boolean hasPlugin = settings.keySet().stream()
                .anyMatch(name -> PLUGINS.contains(name.substring(name.lastIndexOf('.') + 1)));
        for (String name : new TreeSet<>(settings.keySet())) {
            if (known.contains(name) || name.startsWith("metrics.context.")) {
                continue;
            }
            refuseTypo(cluster, client, name);
            Optional<String> meant = closest(name, known);
            if (meant.isPresent() || !hasPlugin) {
                String text = "has the setting [" + name + "], which it does not know and ignores"
                        + meant.map(other -> "; did you mean [" + other + "]?").orElse("");
                LOG.warn("The {} {}", client, text);
                cluster.warn(client, text);
            }
        }
    }

    /** Compares with the settings of all types of clients and of the cluster's services, because one map may be given to all. */
    static void refuseTypo(TargetCluster cluster, String client, String name) {
        Set<String> known = new HashSet<>(ProducerConfig.configNames());
        known.addAll(ConsumerConfig.configNames());
        known.addAll(AdminClientConfig.configNames());
        known.addAll(cluster.clientConfig().keySet());
        if (!known.contains(name)) {
            KnownNames.oneTypoFrom(known, name).ifPresent(meant -> {
                throw new IllegalArgumentException("The " + client + " has the setting [" + name
                        + "], which it would ignore; did you mean [" + meant + "]? If a serializer or another plugin"
                        + " reads it, create the client yourself with cluster.clientConfig(), or rename the setting");
            });
        }
    }

    private static Optional<String> closest(String name, Set<String> known) {
        return known.stream()
                .filter(other -> KnownNames.distance(name, other) <= Math.min(MOST_CHANGES, name.length() / 3))
                .min(Comparator.comparingInt((String other) -> KnownNames.distance(name, other))
                        .thenComparing(Comparator.naturalOrder()));
    }
}
