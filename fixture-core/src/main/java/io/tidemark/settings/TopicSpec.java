package io.tidemark.settings;

import io.tidemark.broker.types.ApiStatus;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a topic to create.
 *
 * <pre>{@code
 * Cluster.builder().topic("orders", t -> t.partitions(3).replicationFactor(3).config("min.insync.replicas", "2"))
 * }</pre>
 *
 * @param name the name of the topic; null for a random name
 * @param partitions the number of partitions
 * @param replicationFactor the number of replicas of each partition; 0 for the default, which is three or the number of
 *     brokers if that is lower
 * @param config the topic configs, by Kafka's names
 * @param replicas the broker ids of each partition's replicas, the preferred leader first; empty to let the cluster
 *     assign them
 */
@ApiStatus.Stable
public record TopicSpec(
        @Nullable String name,
        int partitions,
        int replicationFactor,
        SortedMap<String, String> config,
        List<List<Integer>> replicas) {
    private static final Pattern LEGAL_NAME = Pattern.compile("[a-zA-Z0-9._-]{1,249}");

    public TopicSpec {
        config = Collections.unmodifiableSortedMap(new TreeMap<>(config));
        replicas = replicas.stream().map(List::copyOf).toList();
        if (name != null && (!LEGAL_NAME.matcher(name).matches() || name.equals(".") || name.equals(".."))) {
            throw new IllegalArgumentException("Topic name [" + name
                    + "] is not legal: use 1 to 249 characters of a-z, A-Z, 0-9, dot, underscore and dash");
        }
        if (partitions < 1) {
            throw new IllegalArgumentException(
                    "Topic " + shown(name) + " cannot have [" + partitions + "] partitions: ask for 1 or more");
        }
        if (replicationFactor < 0) {
            throw new IllegalArgumentException("Topic " + shown(name) + " cannot have a replication factor of ["
                    + replicationFactor + "]: ask for 1 up to the number of brokers");
        }
    }

    /**
     * Creates the settings of a topic.
     *
     * @param name null for a random name
     */
    public static TopicSpec of(@Nullable String name, Consumer<Builder> settings) {
        Builder builder = new Builder(name);
        settings.accept(builder);
        return builder.build();
    }

    /** Throws an {@link IllegalArgumentException} if the topic does not fit a cluster with these brokers. */
    void checkAmong(Collection<Integer> brokerIds) {
        replicationFactorAmong(brokerIds.size());
        for (int partition = 0; partition < replicas.size(); partition++) {
            List<Integer> ids = replicas.get(partition);
            if (ids.isEmpty() || new HashSet<>(ids).size() < ids.size() || !brokerIds.containsAll(ids)) {
                throw new IllegalArgumentException("Topic " + shown(name) + " cannot have replicas " + ids
                        + " of partition " + partition + ": name different brokers out of " + brokerIds
                        + ", the preferred leader first, and leave no partition out");
            }
        }
    }

    /** Returns the replication factor in a cluster with the given number of brokers. */
    public int replicationFactorAmong(int brokers) {
        int wanted = replicationFactor == 0 ? Math.min(3, brokers) : replicationFactor;
        if (wanted > brokers) {
            throw new IllegalArgumentException(
                    "Topic " + shown(name) + " cannot have a replication factor of [" + wanted
                            + "] in a cluster of " + brokers + (brokers == 1 ? " broker" : " brokers")
                            + ": start at least " + wanted + " brokers or lower the replication factor");
        }
        return wanted;
    }

    public TopicSpec named(String newName) {
        return new TopicSpec(newName, partitions, replicationFactor, config, replicas);
    }

    private static String shown(@Nullable String name) {
        return name == null ? "with a random name" : "[" + name + "]";
    }

    /** Builds a {@link TopicSpec}. All settings have defaults. Not thread-safe. */
    public static final class Builder {
        private final @Nullable String name;
        private final SortedMap<String, String> config = new TreeMap<>();
        private final SortedMap<Integer, List<Integer>> replicas = new TreeMap<>();
        private int partitions = 1;
        private int replicationFactor;

        private Builder(@Nullable String name) {
            this.name = name;
        }

        /** Sets the number of partitions; the default is 1. */
        public Builder partitions(int partitions) {
            this.partitions = partitions;
            return this;
        }

        /**
         * Sets the number of replicas of each partition; the default is three, or the number of brokers if that is
         * lower.
         */
        public Builder replicationFactor(int replicationFactor) {
            if (replicationFactor < 1) {
                throw new IllegalArgumentException("Topic " + shown(name) + " cannot have a replication factor of ["
                        + replicationFactor + "]: ask for 1 up to the number of brokers");
            }
            this.replicationFactor = replicationFactor;
            return this;
        }

        /**
         * Assigns the replicas of one partition to brokers, the preferred leader first. If this is called for one
         * partition, it must be called for all; their number is then the number of partitions. By default the cluster
         * assigns the replicas.
         */
        public Builder replicas(int partition, int... brokerIds) {
            if (partition < 0) {
                throw new IllegalArgumentException(
                        "Topic " + shown(name) + " cannot have a partition [" + partition + "]: count from 0");
            }
            replicas.put(partition, Arrays.stream(brokerIds).boxed().toList());
            return this;
        }

        /** Sets a topic config, for example {@code min.insync.replicas}. */
        public Builder config(String key, String value) {
            config.put(key, value);
            return this;
        }

        private TopicSpec build() {
            if (replicas.isEmpty()) {
                return new TopicSpec(name, partitions, replicationFactor, config, List.of());
            }
            int count = replicas.lastKey() + 1;
            if (replicationFactor != 0 || (partitions != 1 && partitions != count)) {
                throw new IllegalArgumentException("Topic " + shown(name) + " has its replicas named for " + count
                        + (count == 1 ? " partition" : " partitions") + " and asks for "
                        + (replicationFactor != 0
                                ? "a replication factor of [" + replicationFactor + "]"
                                : "[" + partitions + "] partitions")
                        + " too: set only one of them");
            }
            List<List<Integer>> all = new ArrayList<>();
            for (int partition = 0; partition < count; partition++) {
                all.add(replicas.getOrDefault(partition, List.of()));
            }
            return new TopicSpec(name, count, 0, config, all);
        }
    }
}
