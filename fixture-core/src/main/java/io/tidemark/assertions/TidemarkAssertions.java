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
 *
 * <h2>What an assertion sees</h2>
 *
 * <p>An assertion sees everything that was acknowledged before it. So does each method that reads records, offsets, lag or metrics. To
 * ensure this, they first wait for work that is under way in the partitions that they read:
 *
 * <ul>
 *   <li>A coordinator writes the markers of a transaction that is committed or aborted. This includes the offsets that it has committed
 *       for a group.
 *   <li>A new leader establishes its high watermark, or a new coordinator loads its state.
 *   <li>Followers in the ISR fetch the newest records, for example after a write with {@code acks=1}.
 * </ul>
 *
 * <p>These cases differ:
 *
 * <ul>
 *   <li>If a fault holds records or markers back, or the ISR is smaller than {@code min.insync.replicas}, the read does not wait for
 *       them, and sees what a consumer sees.
 *   <li>If a fault delays requests or disk writes by at most 200 ms, the read waits.
 *   <li>If an application keeps writing, the read does not wait for the later records.
 *   <li>If a fault keeps a new leader from learning that some records are committed, the read counts these records.
 *       {@code highWatermark()} still returns the value of the new leader.
 *   <li>If a partition has no leader, or a group has no coordinator, the read fails. An unknown state never passes, so
 *       {@code hasNoRecords}, {@code hasNoLag}, {@code isQuiet} and {@code doesNotExist} of a group fail too, and so does
 *       {@code isNotHanging} if the producer has written to that partition. {@code eventually()} and {@code throughout} wait until the
 *       state is known.
 *   <li>If the work does not finish in 10 seconds, and no fault explains that, the read adds a warning to the timeline. Assertions on
 *       values, counts and lag fail.
 * </ul>
 *
 * <p>{@code cluster.partitionsNow()} and {@code cluster.describe()} do not wait for work that is under way.
 */
@ApiStatus.Stable
public final class TidemarkAssertions {
    private TidemarkAssertions() {}

    /** Creates assertions on the nodes, the active controller, and under-replicated or offline partitions. */
    public static ClusterAssert assertThat(Cluster cluster) {
        return new ClusterAssert(cluster, null);
    }

    /** Creates assertions on the records that were lost, reordered or repeated since an audit began. */
    public static AuditAssert assertThat(ClusterAudit audit) {
        return new AuditAssert(audit, null);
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
