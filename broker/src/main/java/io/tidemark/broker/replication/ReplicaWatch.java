package io.tidemark.broker.replication;

import io.tidemark.broker.types.TopicIdPartition;

/**
 * A listener for the progress of a node's replicas. Called on the node's loop, once for each replica that has changed
 * during a task. It must return quickly and must not throw.
 */
@FunctionalInterface
public interface ReplicaWatch {
    /** A watch that ignores all changes. */
    ReplicaWatch NONE = (partition, leaderEpoch, leads, logEndOffset, highWatermark, lastStableOffset) -> {};

    /**
     * Called when the log, the role or the high watermark of a replica has changed. A new leader calls it before its first append.
     *
     * @param leaderEpoch the leader epoch that the replica has applied
     * @param leads whether the replica is the leader
     * @param logEndOffset the offset after its last record
     * @param highWatermark the replica's high watermark
     * @param lastStableOffset the offset up to which a read_committed consumer can read, exclusive
     */
    void onChanged(
            TopicIdPartition partition,
            int leaderEpoch,
            boolean leads,
            long logEndOffset,
            long highWatermark,
            long lastStableOffset);

    /** Called at once when retention, DeleteRecords or compaction has removed records from the log of a leader. */
    default void onRemoval(TopicIdPartition partition) {}
}
