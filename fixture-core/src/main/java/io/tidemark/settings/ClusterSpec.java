package io.tidemark.settings;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.ReleaseConfigs;
import io.tidemark.broker.text.BooleanSetting;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.content.layout.DeclaredLayout;
import io.tidemark.internal.content.security.AclSpec;
import io.tidemark.internal.content.security.SecuritySpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The validated settings of a cluster to start.
 *
 * <pre>{@code
 * ClusterSpec spec = ClusterSpec.of(Cluster.builder().brokers(3));
 * }</pre>
 *
 * @param brokers the number of brokers; their ids start at 1, or at the config {@code node.id}
 * @param controllers the number of controllers, which are the voters of the metadata quorum
 * @param combined true if the first brokers are also the controllers, false if controllers are separate nodes
 * @param topics the topics to create before the cluster is considered ready
 * @param groupConfigs the configs to set for each group before the cluster is considered ready
 * @param acls the ACLs to create before the cluster is considered ready
 * @param config the configs of every node; those of ids, listeners and folders describe the first broker
 * @param declaredConfigs the names of those configs that the test has set; the others are the fixture's defaults
 * @param listeners the listeners of each broker besides the default, by name in upper case, with the addresses that
 *     they advertise
 * @param security how clients log in, and their users
 * @param racks the racks that the brokers are assigned to in turn; empty for none
 * @param seed the seed for all random choices
 * @param parentDirectory where the cluster's folder is created; null for {@code java.io.tmpdir}
 * @param source the folder with the saved data that the cluster starts with; null for none
 * @param keepFiles true if the cluster's folder is kept when the cluster is closed
 * @param startTimeout how long the cluster may take to become ready
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public record ClusterSpec(
        int brokers,
        int controllers,
        boolean combined,
        List<TopicSpec> topics,
        Map<String, SortedMap<String, String>> groupConfigs,
        List<AclSpec> acls,
        SortedMap<String, String> config,
        Set<String> declaredConfigs,
        SortedMap<String, AdvertisedAddress> listeners,
        SecuritySpec security,
        List<String> racks,
        long seed,
        @Nullable Path parentDirectory,
        @Nullable Path source,
        boolean keepFiles,
        Duration startTimeout) {
    /** The id of the first separate controller. */
    public static final int CONTROLLER_ID = 1001;

    static final int MOST_BROKERS = 100;
    static final int MOST_CONTROLLERS = 9;

    public ClusterSpec {
        topics = List.copyOf(topics);
        groupConfigs = Map.copyOf(groupConfigs);
        acls = List.copyOf(acls);
        listeners = Collections.unmodifiableSortedMap(new TreeMap<>(listeners));
        racks = List.copyOf(racks);
        declaredConfigs = Set.copyOf(declaredConfigs);
        config = Collections.unmodifiableSortedMap(new TreeMap<>(config));
        if (combined && controllers > brokers) {
            throw new IllegalArgumentException("A combined cluster cannot have [" + controllers + "] controllers on ["
                    + brokers + "] brokers: ask for more brokers, or leave combined() out");
        }
        int firstId = DeclaredLayout.of(config, brokers, security.security().protocol())
                .firstBrokerId();
        Set<String> names = new HashSet<>();
        for (TopicSpec topic : topics) {
            check(topic, IntStream.range(firstId, firstId + brokers).boxed().toList(), config);
            if (topic.name() != null && !names.add(topic.name())) {
                throw new IllegalArgumentException(
                        "Topic [" + topic.name() + "] is declared twice: drop one, or give it another name");
            }
        }
    }

    /**
     * Checks the settings of a builder, and completes them with the defaults.
     *
     * @throws IllegalArgumentException if they are invalid or contradict each other
     */
    public static ClusterSpec of(ClusterSettings<?> settings) {
        return settings.spec();
    }

    /** Returns true if the nodes check the rights of clients. */
    public boolean hasAuthorizer() {
        return !config.getOrDefault(BrokerConfigs.AUTHORIZER_CLASS_NAME, "").isBlank();
    }

    /** Returns the ids of the controllers in ascending order. */
    public List<Integer> controllerIds() {
        int first = combined ? DeclaredLayout.firstBrokerId(config, brokers) : CONTROLLER_ID;
        return IntStream.range(first, first + controllers).boxed().toList();
    }

    /** @param config the configs of the brokers, which may name an older release */
    public static void check(TopicSpec topic, Collection<Integer> brokerIds, Map<String, String> config) {
        topic.checkAmong(brokerIds);
        ReleaseConfigs release = ReleaseConfigs.of(config);
        boolean isOfKafka3 = BooleanSetting.isTrue(config.get(BrokerConfigs.KAFKA3_TOPIC_CONFIGS_ENABLE));
        ConfigCheck.topic(topic, isOfKafka3 ? release.withTopicsOfKafka3() : release);
    }
}
