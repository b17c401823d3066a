package io.tidemark.broker.replication;

import io.tidemark.broker.partition.IsrProposal;
import java.io.IOException;

/** Receives the events of a replica on this broker. */
interface PartitionEvents {
    /** Called when the log, the high watermark or the role has changed, so that waiting requests are checked again. */
    void onChanged(HostedPartition partition);

    /** Called when the log start offset has risen, or compaction has removed records. */
    void onRemoval(HostedPartition partition);

    /** Called on the leader when the high watermark has advanced. */
    void onHighWatermark(HostedPartition partition, long highWatermark);

    /** Called when a disk operation has failed, which takes the whole log directory offline. */
    void onDiskFailure(HostedPartition partition, String attempt, IOException cause);

    /** Called when the leader proposes a new ISR. */
    void onProposal(HostedPartition partition, IsrProposal proposal);

    /** Returns whether a new high watermark alone ends the wait of a follower's fetch now. */
    boolean announcesHighWatermark(HostedPartition partition);
}
