package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.content.files.RecordScan;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.nodes.node.Readiness;
import io.tidemark.internal.observe.inspection.PartitionInspection;
import io.tidemark.internal.observe.inspection.Selection;
import io.tidemark.internal.support.waiting.Deadline;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ProducerState;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TransactionMarker;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Gives access to the state and the records of a partition. Each call requests the current state from the brokers. Use
 * {@link #snapshot()} to read several values of the same moment. The partition need not exist. Thread-safe.
 *
 * <p>A call that reads offsets, records or producers first waits for replication and transaction markers that are under way,
 * unless a fault holds them back.
 *
 * <pre>{@code
 * PartitionHandle orders = cluster.partition("orders", 0);
 * chaos.kill(orders.leader());
 * assertThat(orders).eventually().hasLeaderEpoch(1).hasIsr(2, 3);
 * }</pre>
 */
@ApiStatus.Stable
public final class PartitionHandle {
    private final Cluster cluster;
    private final String topic;
    private final int partition;
    private final PartitionInspection inspection;

    PartitionHandle(Cluster cluster, String topic, int partition) {
        this.cluster = cluster;
        this.topic = topic;
        this.partition = partition;
        this.inspection = new PartitionInspection(cluster.members(), new TopicPartition(topic, partition));
    }

    /** Returns the cluster of the partition. */
    public Cluster cluster() {
        return cluster;
    }

    public String topic() {
        return topic;
    }

    public int partition() {
        return partition;
    }

    /**
     * Returns the id of the broker that leads the partition.
     *
     * @throws IllegalStateException if the partition has no leader
     */
    public int leader() {
        return leaderIn(inspection.state());
    }

    /**
     * Returns the ids of the brokers that have a replica and do not lead, in ascending order. They need not run or be in
     * the ISR.
     *
     * <pre>{@code
     * chaos.stallReplication(cluster.partition("orders", 0).followers().get(0));
     * }</pre>
     *
     * @throws IllegalStateException if the partition has no leader
     */
    public List<Integer> followers() {
        PartitionState state = inspection.state();
        leaderIn(state);
        return state.followers();
    }

    private int leaderIn(PartitionState state) {
        return state.leader()
                .orElseThrow(() -> new IllegalStateException("No broker leads " + this
                        + " now; wait for one with assertThat(partition).eventually().hasLeader(id).\n" + state));
    }

    /** Returns the leader epoch, which is 0 for the first leader and rises by one with each election. */
    public int leaderEpoch() {
        return inspection.state().leaderEpoch();
    }

    /** Returns the in-sync replicas as committed by the controller, in ascending order. */
    public List<Integer> isr() {
        return inspection.state().isr();
    }

    /**
     * Returns the eligible leader replicas (KIP-966) in ascending order. They are not in the ISR but have every
     * committed record, so one of them may become the leader if the ISR is lost. Empty while the ISR has at least
     * {@code min.insync.replicas} members.
     */
    public List<Integer> elr() {
        return inspection.state().elr();
    }

    /**
     * Returns the high watermark of the leader: the offset after the last committed record.
     *
     * @throws IllegalStateException if the partition has no leader that is ready
     */
    public long highWatermark() {
        return inspection.highWatermark(snapshot());
    }

    /**
     * Returns the last stable offset of the leader: the offset up to which read_committed consumers can read,
     * exclusive.
     *
     * @throws IllegalStateException if the partition has no leader that is ready
     */
    public long lastStableOffset() {
        return inspection.lastStableOffset(snapshot());
    }

    /**
     * Returns the first offset that is still in the leader's log.
     *
     * @throws IllegalStateException if the partition has no leader that is ready
     */
    public long logStartOffset() {
        return inspection.logStartOffset(snapshot());
    }

    /**
     * Returns the log end offset of the replica on one broker: the offset after its last record.
     *
     * @throws IllegalArgumentException if the broker has no replica of this partition
     * @throws IllegalStateException if the broker does not run, or has not opened its replica yet
     */
    public long logEndOffset(int brokerId) {
        PartitionState state = snapshot();
        if (state.replica(brokerId) == null) {
            throw new IllegalArgumentException(
                    "Broker [" + brokerId + "] holds no replica of " + this + "; ask one of " + state.replicaIds());
        }
        return state.logEndOffset(brokerId)
                .orElseThrow(() -> new IllegalStateException("The log end offset of " + this + " on broker " + brokerId
                        + " cannot be seen: " + state.replica(brokerId) + ". Only running brokers answer.\n"
                        + state));
    }

    /**
     * Returns all records in the log of one broker, committed or not, without transaction markers. They are read from
     * the broker's files, so the broker may be down or cut off. Empty if the broker has no replica. A running
     * broker with tiered storage adds its remote records.
     *
     * @throws IllegalArgumentException if the broker does not exist
     * @throws ClusterException if the records need more than half of the heap; {@link #forEachRecordOn} has no limit
     */
    public List<ReplicaRecord> recordsOn(int brokerId) {
        return logOn(brokerId).toList(inspection.budget());
    }

    private RecordScan logOn(int brokerId) {
        return decoded(inspection.on(brokerId, settledState()));
    }

    RecordScan decoded(RecordScan records) {
        ClusterServices services = cluster.services();
        return records.decodedBy(record -> services.decode(topic, record));
    }

    /**
     * Returns the transaction markers in the log of one broker, which are read like {@linkplain #recordsOn its records}. A
     * marker is gone when compaction has removed its content, even if its empty batch remains.
     *
     * @throws IllegalArgumentException if the broker does not exist
     */
    public List<TransactionMarker> markersOn(int brokerId) {
        return inspection.markersOn(brokerId, settledState());
    }

    /** Passes on the records of {@link #recordsOn} one by one, so the log may be larger than the heap. */
    public void forEachRecordOn(int brokerId, Consumer<ReplicaRecord> action) {
        logOn(brokerId).forEach(action);
    }

    /**
     * Returns the records that a consumer with {@code isolation.level=read_uncommitted} can read: those below the high
     * watermark. They are read from the leader's files.
     *
     * @throws IllegalStateException if the partition has no leader that is ready
     * @throws ClusterException if the records need more than half of the heap
     */
    public List<ReplicaRecord> committedRecords() {
        return readableRecords(false);
    }

    /**
     * Returns the records that a consumer with {@code isolation.level=read_committed} can read: those below the last
     * stable offset, without aborted transactions. They are read from the leader's files.
     *
     * <pre>{@code
     * List<ReplicaRecord> billed = cluster.partition("orders", 0).readCommittedRecords();
     * }</pre>
     *
     * @throws IllegalStateException if the partition has no leader that is ready
     * @throws ClusterException if the records need more than half of the heap
     */
    public List<ReplicaRecord> readCommittedRecords() {
        return readableRecords(true);
    }

    private List<ReplicaRecord> readableRecords(boolean readCommitted) {
        ClusterWork.localClients(cluster).noteUse(topic);
        return readable(snapshot(), readCommitted).toList(inspection.budget());
    }

    /** Selects the records that a consumer can read in a settled state. */
    RecordScan readable(PartitionState state, boolean readCommitted) {
        return decoded(inspection.readable(cluster.settling().readable(state), readCommitted));
    }

    /**
     * Returns the idempotent and transactional producers that the leader knows, with their open transactions.
     *
     * @throws IllegalStateException if there is no leader that answers
     */
    public List<ProducerState> producers() {
        return producersIfPresent()
                .orElseThrow(() -> new IllegalStateException("The producers of " + this
                        + " are unknown, because no leader answers; wait with assertThat(partition).eventually().\n"
                        + snapshot()));
    }

    /** Returns the producers like {@link #producers()}, or an empty result if there is no leader that answers. */
    public Optional<List<ProducerState>> producersIfPresent() {
        return snapshotIfPresent().flatMap(inspection::producers);
    }

    /**
     * Returns the hanging transactions that no coordinator knows and that will therefore never end, as
     * {@code kafka-transactions find-hanging} does (KIP-664). Empty if the leader or a coordinator does not answer.
     */
    public Optional<List<ProducerState>> orphanTransactionsIfKnown() {
        return snapshotIfPresent().flatMap(inspection::orphanTransactions);
    }

    /**
     * Returns the segments of the partition on the disk of one broker.
     *
     * @throws IllegalArgumentException if the broker does not exist
     */
    public ReplicaSegments segments(int brokerId) {
        return new ReplicaSegments(brokerId, this, inspection);
    }

    /**
     * Returns the places of the partition's records in tiered storage.
     *
     * @throws IllegalStateException if the cluster has no {@linkplain TieredStorage tiered storage}
     */
    public PartitionTiers tiers() {
        TieredStorage.require(cluster);
        return new PartitionTiers(this);
    }

    /**
     * Waits until the ISR consists of exactly the given brokers.
     *
     * @throws ClusterException if it does not in time; the message shows the partition
     */
    public void awaitIsr(Duration timeout, int... brokerIds) {
        List<Integer> wanted = Arrays.stream(brokerIds).sorted().boxed().toList();
        Readiness.awaitNothing(
                cluster.members(),
                () -> inspection
                        .stateIfPresent()
                        .map(state -> state.isr().equals(wanted) ? List.<String>of() : List.of("it is " + state))
                        .orElse(List.of("the partition itself")),
                "The ISR of " + this + " is not " + wanted,
                Deadline.capped(timeout).toMillis());
    }

    /**
     * Returns the page cache of the partition's segments on one broker.
     *
     * @throws IllegalArgumentException if the broker does not exist
     */
    public ReplicaPageCache pageCache(int brokerId) {
        return new ReplicaPageCache(cluster.members().broker(brokerId), topicPartition());
    }

    /**
     * Returns the current state of the partition. The values from the controller belong to one moment, and so do those
     * of each replica, but the replicas are read at slightly different moments.
     *
     * @throws IllegalArgumentException if the topic or the partition does not exist
     * @throws IllegalStateException if no node answers
     */
    public PartitionState snapshot() {
        return settle().partition(topic, partition);
    }

    /**
     * Returns the current state like {@link #snapshot()}, or an empty result if the topic or the partition does not
     * exist.
     */
    public Optional<PartitionState> snapshotIfPresent() {
        return Optional.ofNullable(settle().partitionOrNull(topic, partition));
    }

    ClusterView settle() {
        return cluster.settling().await(Selection.partition(topic, partition));
    }

    /** Returns null if the partition does not exist or no node answers. The files of its replicas can still be read. */
    @Nullable
    PartitionState settledState() {
        List<PartitionState> state = Selection.partition(topic, partition).in(settle());
        return state.isEmpty() ? null : state.getFirst();
    }

    PartitionInspection inspection() {
        return inspection;
    }

    TopicPartition topicPartition() {
        return inspection.partition();
    }

    /** Returns the topic and the partition number as Kafka writes them, for example {@code orders-0}. */
    @Override
    public String toString() {
        return topic + "-" + partition;
    }
}
