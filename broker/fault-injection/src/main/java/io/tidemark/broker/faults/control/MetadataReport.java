package io.tidemark.broker.faults.control;

import io.tidemark.broker.types.Uuid;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The part of a cluster's metadata that the fixture needs, as plain values. Immutable.
 *
 * @param lastOffset the offset of the last record of the metadata log that it contains, or -1
 * @param brokers for each registered broker, by id, whether it is active: neither fenced nor shutting down
 * @param brokerEpochs the epoch of each registration, by broker id; empty for a cluster that already ran
 * @param topics the topics by name
 * @param configs the configs that are set, for each resource that has any
 */
public record MetadataReport(
        long lastOffset,
        SortedMap<Integer, Boolean> brokers,
        Map<Integer, Long> brokerEpochs,
        SortedMap<String, Topic> topics,
        Map<Resource, SortedMap<String, String>> configs) {
    /** The metadata of a node that has not read any yet. */
    public static final MetadataReport EMPTY =
            new MetadataReport(-1, Collections.emptySortedMap(), Map.of(), Collections.emptySortedMap(), Map.of());

    public MetadataReport {
        brokers = Collections.unmodifiableSortedMap(brokers);
        brokerEpochs = Collections.unmodifiableSortedMap(new TreeMap<>(brokerEpochs));
        topics = Collections.unmodifiableSortedMap(topics);
        configs = Collections.unmodifiableMap(configs);
    }

    /** Returns true if the broker is registered, and neither fenced nor shutting down. */
    public boolean isActive(int brokerId) {
        return brokers.getOrDefault(brokerId, false);
    }

    /** Returns the topic, or null if it does not exist. */
    public @Nullable Topic topic(String name) {
        return topics.get(name);
    }

    /** Returns the configs that are set on a topic; empty if there are none. */
    public SortedMap<String, String> configsOfTopic(String name) {
        return configs.getOrDefault(new Resource(Resource.TOPIC, name), Collections.emptySortedMap());
    }

    /**
     * A resource that configs can be set on.
     *
     * @param type Kafka's id of the resource type
     * @param name the topic's name, or the broker's id in digits; empty for the default of all brokers
     */
    public record Resource(byte type, String name) {
        /** Kafka's id of the resource type for topics. */
        public static final byte TOPIC = 2;
    }

    /**
     * A topic.
     *
     * @param partitions the partitions by number
     */
    public record Topic(String name, Uuid id, SortedMap<Integer, Partition> partitions) {
        public Topic {
            partitions = Collections.unmodifiableSortedMap(new TreeMap<>(partitions));
        }

        /** Returns the partition, or null if the topic has none with this number. */
        public @Nullable Partition partition(int number) {
            return partitions.get(number);
        }
    }

    /**
     * The state of a partition, as decided by the controller.
     *
     * @param replicas the assigned brokers, the preferred leader first
     * @param isr the in-sync replicas
     * @param elr the eligible leader replicas (KIP-966)
     * @param leader the leader's broker id, or {@link #NO_LEADER}
     * @param leaderEpoch increases with every change of the leader
     * @param partitionEpoch increases with every change of this state
     */
    public record Partition(
            List<Integer> replicas,
            List<Integer> isr,
            List<Integer> elr,
            int leader,
            int leaderEpoch,
            int partitionEpoch) {
        /** The leader's id if there is no leader. */
        public static final int NO_LEADER = -1;

        public Partition {
            replicas = List.copyOf(replicas);
            isr = List.copyOf(isr);
            elr = List.copyOf(elr);
        }

        public boolean hasLeader() {
            return leader != NO_LEADER;
        }
    }
}
