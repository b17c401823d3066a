package io.tidemark.assertions;

import io.tidemark.Cluster;
import io.tidemark.ClusterMetrics;
import io.tidemark.GroupHandle;
import io.tidemark.PartitionHandle;
import io.tidemark.PartitionTiers;
import io.tidemark.ReplicaSegments;
import io.tidemark.TopicHandle;
import io.tidemark.TransactionHandle;
import io.tidemark.broker.types.ApiStatus;

/**
 * Creates assertions on a cluster. Import {@code assertThat} statically, beside AssertJ's own.
 *
 * <pre>{@code
 * import static io.tidemark.assertions.TidemarkAssertions.assertThat;
 *
 * assertThat(cluster.partition("orders", 0)).eventually().hasIsr(1, 2, 3);
 * }</pre>
 */
@ApiStatus.Stable
public final class TidemarkAssertions {
    private TidemarkAssertions() {}

    /** Creates assertions on the nodes, the active controller, and under-replicated or offline partitions. */
    public static ClusterAssert assertThat(Cluster cluster) {
        return new ClusterAssert(cluster, null);
    }

    /** Creates assertions on the members, assignment, committed offsets and lag of a consumer group. */
    public static GroupAssert assertThat(GroupHandle group) {
        return new GroupAssert(group, null);
    }

    /** Creates assertions on the metrics of a cluster: whether an alert on them would fire. */
    public static MetricsAssert assertThat(ClusterMetrics metrics) {
        return new MetricsAssert(metrics, null);
    }

    /** Creates assertions on the records and partitions of a topic. */
    public static TopicAssert assertThat(TopicHandle topic) {
        return new TopicAssert(topic, RecordSelection.DEFAULT, null);
    }

    /** Creates assertions on the leader, ISR, offsets, replicas, producers and open transactions of a partition. */
    public static PartitionAssert assertThat(PartitionHandle partition) {
        return new PartitionAssert(partition, null);
    }

    /** Creates assertions on the places of records in tiered storage. */
    public static TiersAssert assertThat(PartitionTiers tiers) {
        return new TiersAssert(tiers, null);
    }

    /** Creates assertions on the segment files, sizes and compaction of a replica. */
    public static SegmentsAssert assertThat(ReplicaSegments segments) {
        return new SegmentsAssert(segments, null);
    }

    /** Creates assertions on the state of a transactional id. */
    public static TransactionAssert assertThat(TransactionHandle transaction) {
        return new TransactionAssert(transaction, null);
    }
}
