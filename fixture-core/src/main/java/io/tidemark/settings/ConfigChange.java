package io.tidemark.settings;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.ReleaseConfigs;
import io.tidemark.broker.config.SecurityConfigs;
import io.tidemark.broker.config.TieringConfigs;
import io.tidemark.broker.config.TopicConfigs;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.content.layout.DeclaredLayout;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the static configs of a node for its restart, with the checks of {@link ClusterSettings#config}.
 *
 * <pre>{@code
 * SortedMap<String, String> after = ConfigChange.apply(before, Map.of("num.partitions", "3"));
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class ConfigChange {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigChange.class);

    /** Besides the layout, the configs from which the fixture derives others, or with which it starts services. */
    private static final Set<String> OF_FIRST_START =
            Set.of(Departures.SETTING, GivenConfigs.FILE, TieringConfigs.ENABLE);

    private ConfigChange() {}

    /**
     * Returns all configs of a node after some are changed.
     *
     * @throws IllegalArgumentException if a name is unknown, a value is invalid, or a config cannot change
     */
    public static SortedMap<String, String> apply(Map<String, String> before, Map<String, String> changes) {
        GivenConfigs given = new GivenConfigs();
        // These two decide how the others are read.
        String release = changes.getOrDefault(BrokerConfigs.KAFKA_RELEASE, before.get(BrokerConfigs.KAFKA_RELEASE));
        if (release != null) {
            given.put(BrokerConfigs.KAFKA_RELEASE, release);
        }
        given.put(GivenConfigs.UNKNOWN, changes.getOrDefault(GivenConfigs.UNKNOWN, "refuse"));
        changes.forEach((name, value) -> {
            requireChangeable(name, value, before);
            given.put(name, value);
        });
        given.newWarning().ifPresent(LOG::warn);

        SortedMap<String, String> after = new TreeMap<>(before);
        if (changes.containsKey(BrokerConfigs.LOG_SEGMENT_BYTES)) {
            after.remove(BrokerConfigs.LOG_SEGMENT_BYTES);
            after.remove(TopicConfigs.SMALL_LOG_SEGMENT_BYTES);
        }
        after.putAll(given.values());
        if (!ReleaseConfigs.of(after).isBefore("4.0")) {
            // Kafka ignores what is left of an earlier release.
            after.keySet().removeIf(name -> ForeignConfigs.isDropped(name) && !ConfigCheck.isBrokerName(name));
        }
        return after;
    }

    private static void requireChangeable(String name, String value, Map<String, String> before) {
        if (name == null || value == null) {
            throw new IllegalArgumentException("Config [" + name + "] is [" + value
                    + "]; expected a name and a value. To undo a change, set the former value");
        }
        if (ForeignConfigs.isVariable(name)) {
            throw new IllegalArgumentException("[" + name + "] is a variable of a container; a restart takes the names"
                    + " of server.properties, such as num.partitions");
        }
        if (name.equals(BrokerConfigs.CLUSTER_FEATURES)) {
            throw new IllegalArgumentException("Config [" + name + "] only applies to a new cluster; change the"
                    + " features of a running one with Admin.updateFeatures");
        }
        // A cluster that declares the key is never reused, because a reset cannot remove its tokens.
        boolean enablesTokens = name.equals(SecurityConfigs.DELEGATION_TOKEN_SECRET_KEY) && !before.containsKey(name);
        if (DeclaredLayout.CONFIGS.contains(name)
                || ForeignConfigs.isOfFixture(name)
                || OF_FIRST_START.contains(name)
                || enablesTokens) {
            throw new IllegalArgumentException("Config [" + name + "] cannot change with a restart: the fixture has"
                    + " set the cluster up for its first value; set it where the cluster is declared");
        }
    }
}
