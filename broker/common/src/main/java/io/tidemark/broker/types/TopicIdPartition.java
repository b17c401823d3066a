package io.tidemark.broker.types;

import org.jspecify.annotations.Nullable;

/**
 * A partition's identity: the id of its topic, which no later topic of the same name shares (KIP-516), and its name.
 *
 * @param topicId the topic's id
 * @param topicPartition the topic's name and the partition's number
 */
@org.jetbrains.annotations.ApiStatus.Internal
public record TopicIdPartition(Uuid topicId, TopicPartition topicPartition) {
    public String topic() {
        return topicPartition.topic();
    }

    public int partition() {
        return topicPartition.partition();
    }

    // equals and hashCode are written out because those that records generate are slow on first use in a cold JVM.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TopicIdPartition that
                && topicId.equals(that.topicId)
                && topicPartition.equals(that.topicPartition);
    }

    @Override
    public int hashCode() {
        return 31 * topicId.hashCode() + topicPartition.hashCode();
    }

    @Override
    public String toString() {
        return topicId + ":" + topicPartition;
    }
}
