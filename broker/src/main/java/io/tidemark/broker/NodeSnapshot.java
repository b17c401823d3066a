package io.tidemark.broker;

import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.types.ReplicaSnapshot;
import io.tidemark.broker.types.TopicPartition;
import java.util.Collections;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a node's state, taken between two tasks of its loop. Immutable.
 *
 * @param nodeId the node's id
 * @param metadata the metadata image that the node has applied
 * @param partitions the replicas that were asked for, in no order; nobody changes the given map afterwards
 * @param controllerEpoch the epoch in which the node considers itself the active controller, else -1
 */
@org.jetbrains.annotations.ApiStatus.Internal
public record NodeSnapshot(
        int nodeId, MetadataImage metadata, Map<TopicPartition, ReplicaSnapshot> partitions, int controllerEpoch) {
    /** Creates the snapshot of a node that is not the active controller. */
    public NodeSnapshot(int nodeId, MetadataImage metadata, Map<TopicPartition, ReplicaSnapshot> partitions) {
        this(nodeId, metadata, partitions, -1);
    }

    public NodeSnapshot {
        partitions = Collections.unmodifiableMap(partitions);
    }

    /** Returns the node's replica of a partition, or null if it hosts none. */
    public @Nullable ReplicaSnapshot partition(String topic, int partition) {
        return partitions.get(new TopicPartition(topic, partition));
    }
}
