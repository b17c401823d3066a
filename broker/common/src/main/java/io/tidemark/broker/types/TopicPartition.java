package io.tidemark.broker.types;

import org.jspecify.annotations.Nullable;

/**
 * A partition's name: its topic and its number.
 *
 * @param topic the topic's name
 * @param partition the partition's number, from 0
 */
@ApiStatus.Stable
public record TopicPartition(String topic, int partition) implements Comparable<TopicPartition> {
    // equals and hashCode are written out because those that records generate are slow on first use in a cold JVM.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TopicPartition that && partition == that.partition && topic.equals(that.topic);
    }

    @Override
    public int hashCode() {
        return 31 * topic.hashCode() + partition;
    }

    @Override
    public int compareTo(TopicPartition other) {
        int topics = topic.compareTo(other.topic);
        return topics != 0 ? topics : Integer.compare(partition, other.partition);
    }

    /** Returns {@code topic-partition}, as in Kafka's folder names and log lines. */
    @Override
    public String toString() {
        return topic + "-" + partition;
    }
}
