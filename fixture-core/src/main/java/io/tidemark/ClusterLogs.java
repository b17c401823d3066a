package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.content.files.RecordScan;
import io.tidemark.internal.content.files.StoredSegment;
import io.tidemark.internal.observe.inspection.PartitionInspection;
import io.tidemark.state.PartitionState;
import java.util.List;

/**
 * Lets the fixture's other packages read a partition in a state that they have, without a further view of the cluster. Thread-safe.
 *
 * <pre>{@code
 * long count = ClusterLogs.on(partition, 2, partition.snapshot()).count();
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class ClusterLogs {
    private ClusterLogs() {}

    /** Selects the records of {@link PartitionHandle#recordsOn}. */
    public static RecordScan on(PartitionHandle partition, int brokerId, PartitionState state) {
        return partition.decoded(partition.inspection().on(brokerId, state));
    }

    /** Selects the records of {@link PartitionHandle#readCommittedRecords}. */
    public static RecordScan readCommitted(PartitionHandle partition, PartitionState state) {
        ClusterWork.localClients(partition.cluster()).noteUse(partition.topic());
        return partition.readable(state, true);
    }

    /** Returns the segments of {@link ReplicaSegments#snapshot}, whose records are not read yet. */
    public static List<StoredSegment> segments(ReplicaSegments segments, PartitionState state) {
        return segments.stored(state);
    }

    public static PartitionInspection inspection(PartitionHandle partition) {
        return partition.inspection();
    }
}
