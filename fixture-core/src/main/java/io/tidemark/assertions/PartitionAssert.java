package io.tidemark.assertions;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import io.tidemark.PartitionHandle;
import io.tidemark.assertions.TopicAssert.Partitions;
import io.tidemark.backend.Capability;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.modules.ExactClaims;
import io.tidemark.state.PartitionState;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Assertions on a partition. Each one checks the current state. After {@link #eventually()} each one waits until it
 * holds, and fails early if it can no longer become true.
 *
 * <pre>{@code
 * // passes as soon as all three replicas have the record
 * assertThat(cluster.partition("orders", 0)).eventually().hasIsr(1, 2, 3).hasHighWatermark(1);
 *
 * // fails at once: broker 7 has no replica
 * assertThat(cluster.partition("orders", 0)).eventually().hasLeader(7);
 * }</pre>
 */
@ApiStatus.Stable
public final class PartitionAssert extends WaitingAssert<PartitionAssert, PartitionHandle> {
    private static final String LED = "partition, or it has no leader that is ready";
    private static final String ASKED = LED + ", or a transaction coordinator does not answer";

    PartitionAssert(PartitionHandle partition, @Nullable Patience patience) {
        super(partition, PartitionAssert.class, patience);
    }

    @Override
    Cluster cluster() {
        return actual.cluster();
    }

    @Override
    PartitionAssert waiting(@Nullable Patience patience) {
        return new PartitionAssert(actual, patience);
    }

    /**
     * Verifies that the given broker leads the partition. With {@link #eventually()}, fails early if the broker has no
     * replica.
     */
    public PartitionAssert hasLeader(int brokerId) {
        return checkDecision(Expectation.leader(brokerId));
    }

    /**
     * Verifies the leader epoch, which is 0 for the first leader and rises with each election. With
     * {@link #eventually()}, fails early if the epoch is already higher.
     */
    public PartitionAssert hasLeaderEpoch(int leaderEpoch) {
        return checkDecision(Expectation.leaderEpoch(leaderEpoch));
    }

    /**
     * Verifies that the ISR consists of exactly these brokers, in any order. If the ISR is 1, 2, 3,
     * {@code hasIsr(1, 2, 3)} passes and {@code hasIsr(1, 2)} fails. With {@link #eventually()}, fails early if a
     * broker has no replica.
     */
    public PartitionAssert hasIsr(int... brokerIds) {
        return checkDecision(Expectation.isr(brokerIds));
    }

    /**
     * Verifies that exactly these brokers are eligible leader replicas (KIP-966), in any order; {@code hasElr()}
     * expects none. A broker becomes one when it leaves the ISR and fewer than {@code min.insync.replicas} members
     * remain in it. With {@link #eventually()}, fails early if a broker has no replica.
     */
    public PartitionAssert hasElr(int... brokerIds) {
        return checkDecision(Expectation.elr(brokerIds));
    }

    /** Verifies that all replicas of the partition are in the ISR. */
    public PartitionAssert hasFullIsr() {
        return checkDecision(Expectation.fullIsr());
    }

    /**
     * Verifies the high watermark, which is the offset after the last committed record. After one record on every
     * replica, {@code hasHighWatermark(1)} passes and {@code hasHighWatermark(0)} fails. With {@link #eventually()},
     * fails early if the high watermark is already higher.
     */
    public PartitionAssert hasHighWatermark(long offset) {
        return checkEnd(Expectation.highWatermark(offset), offset);
    }

    /**
     * Verifies the log start offset, which is the first offset that is still in the leader's log. It is 0 until records
     * are deleted. With {@link #eventually()}, fails early if the log start offset is already higher.
     */
    public PartitionAssert hasLogStartOffset(long offset) {
        return check(Expectation.logStartOffset(offset));
    }

    /**
     * Verifies the log end offset of the replica on one broker, which is the offset after its last record, committed or
     * not. With five records on broker 3, {@code hasLogEndOffset(3, 5)} passes and {@code hasLogEndOffset(3, 4)} fails.
     * Always fails while the broker is down. With {@link #eventually()}, fails early if the broker has no replica.
     */
    public PartitionAssert hasLogEndOffset(int brokerId, long offset) {
        return checkEnd(Expectation.logEndOffset(brokerId, offset), offset);
    }

    /**
     * Verifies the last stable offset, up to which read_committed consumers can read. Without open transactions it
     * equals the high watermark. With {@link #eventually()}, fails early if the last stable offset is already higher.
     */
    public PartitionAssert hasLastStableOffset(long offset) {
        return checkEnd(Expectation.lastStableOffset(offset), offset);
    }

    /**
     * Verifies that the high watermark passes a record that is written after this call. It passes while a producer keeps writing, and
     * fails if nobody writes, or if the ISR is below {@code min.insync.replicas}. It waits for at most 20 seconds, also without
     * {@link #eventually()}, which only changes that limit.
     *
     * @throws IllegalStateException after {@link #throughout}; use {@link #hasNoStallLongerThan} for a span of time
     */
    public PartitionAssert hasAdvancingHighWatermark() {
        return load().advancingHighWatermark();
    }

    /**
     * Verifies that the high watermark has never fallen since the test began, so that every leader has had all committed records. It
     * passes after the leader was killed, and fails after an unclean election or a power loss has lost committed records, even if the
     * high watermark has risen again since. A new leader that has the records and only learns the high watermark late is no fall: Kafka
     * hides its value from clients (KIP-207).
     *
     * <p>It waits like {@link #hasAdvancingHighWatermark} for a leader and a first record, and fails without them. Without a JUnit
     * extension, it covers the time since the start or the last reset of the cluster. Requires {@link Capability#RECORD}.
     */
    public PartitionAssert hasMonotonicHighWatermark() {
        return load().monotonicHighWatermark();
    }

    /**
     * Verifies that the last stable offset reaches the high watermark that the partition has at this call, so that each transaction that
     * is open now ends. It passes under steady transactional load, where both offsets are seldom equal, and fails while a transaction
     * hangs. It waits like {@link #hasAdvancingHighWatermark}.
     *
     * @throws IllegalStateException after {@link #throughout}; use {@link #hasNoStallLongerThan} for a span of time
     */
    public PartitionAssert hasLastStableOffsetCaughtUp() {
        return load().lastStableOffsetCaughtUp();
    }

    /**
     * Verifies that the partition has never gone longer than this without a new record for read_committed consumers, up to this call.
     * With a record every 20 ms, {@code hasNoStallLongerThan(Duration.ofSeconds(2))} passes after a clean restart of the leader, and
     * fails after {@code killSilently}. {@link TopicAssert#hasNoStallLongerThan} has the details.
     */
    public PartitionAssert hasNoStallLongerThan(Duration max) {
        return load().noStallLongerThan(max);
    }

    private LoadClaims<PartitionAssert> load() {
        isNotNull();
        return new LoadClaims<>(
                this,
                Subject.of(
                        actual,
                        "partition",
                        () -> actual.snapshotIfPresent().map(state -> new Partitions(List.of(state))),
                        one -> one.all().getFirst()));
    }

    /** Verifies that the partition has no leader, for example because all its replicas are down. */
    public PartitionAssert hasNoLeader() {
        return checkDecision(Expectation.noLeader());
    }

    /** Verifies that the partition is offline. The same as {@link #hasNoLeader()}. */
    public PartitionAssert isOffline() {
        return hasNoLeader();
    }

    /** Verifies that at least one replica is not in the ISR. */
    public PartitionAssert isUnderReplicated() {
        return checkDecision(Expectation.underReplicated());
    }

    /**
     * Verifies that all replicas have the same records below the high watermark. The records are read from the brokers'
     * files, so this includes brokers that are down.
     *
     * <p>The replicas of a compacted partition can differ, as they do on Apache Kafka:
     *
     * <ul>
     *   <li>Each broker compacts its own log, at its own time.
     *   <li>A follower that is away for longer than {@code delete.retention.ms} can miss a tombstone or a transaction marker. It then
     *       keeps a deleted key, or a transaction that has ended.
     *   <li>If compaction has removed the first batches of a leader epoch, a follower that copies the log does not learn where that
     *       epoch began. If this follower becomes the leader, another replica can truncate too little, and keep records that were never
     *       committed.
     * </ul>
     */
    public PartitionAssert hasIdenticalReplicas() {
        isNotNull();
        return check(
                Subject.of(actual, LED, () -> ReplicaLogs.of(actual), ReplicaLogs::state), ReplicaLogs.identical());
    }

    /**
     * Verifies the ids of the idempotent and transactional producers that the leader knows, in any order;
     * {@code hasProducers()} expects none.
     */
    public PartitionAssert hasProducers(long... producerIds) {
        return checkProducers(PartitionProducers.ids(producerIds));
    }

    /**
     * Verifies the epoch in which a producer id has last written to the partition. With {@link #eventually()}, fails
     * early if the epoch is already higher.
     */
    public PartitionAssert hasProducerEpoch(long producerId, int producerEpoch) {
        return checkProducers(PartitionProducers.producerEpoch(producerId, producerEpoch));
    }

    /**
     * Verifies the sequence number of a producer's last record. The first record has 0, so after three records
     * {@code hasLastSequence(7, 2)} passes and {@code hasLastSequence(7, 3)} fails.
     */
    public PartitionAssert hasLastSequence(long producerId, int sequence) {
        return checkProducers(PartitionProducers.lastSequence(producerId, sequence));
    }

    /** Verifies the number of open transactions in the partition. */
    public PartitionAssert hasOpenTransactions(int count) {
        return check(
                producers().recalling(PartitionProducers::openBetween),
                PartitionProducers.openTransactions("open transactions", count));
    }

    /**
     * Verifies that every transaction in the partition is committed or aborted. The same as
     * {@link #hasOpenTransactions hasOpenTransactions(0)}.
     */
    public PartitionAssert hasNoOpenTransactions() {
        return hasOpenTransactions(0);
    }

    /**
     * Verifies that a producer has an open transaction whose first record in this partition has the given offset. With
     * {@link #eventually()}, fails early if its open transaction starts at a higher offset.
     */
    public PartitionAssert hasOpenTransaction(long producerId, long startOffset) {
        return checkProducers(PartitionProducers.openTransaction(producerId, startOffset));
    }

    /** Verifies the number of hanging transactions that no coordinator knows, so that they never end (KIP-664). */
    public PartitionAssert hasOrphanTransactions(int count) {
        isNotNull();
        return check(
                Subject.of(actual, ASKED, () -> PartitionProducers.orphansOf(actual), PartitionProducers::state),
                PartitionProducers.openTransactions("transactions that no coordinator knows", count));
    }

    /**
     * Checks an offset that one more record raises, and tells a kill test of it. A kill also moves that offset by aborted records and
     * markers. So the claim becomes false only if there are more committed records than fit below the offset.
     */
    private PartitionAssert checkEnd(Expectation<PartitionState> expectation, long offset) {
        check(expectation);
        ExactClaims.of(cluster()).onPassed(actual.topic(), () -> {
            if (ClusterInternals.readCommitted(actual, actual.snapshot()).count() > offset) {
                check(partition(), expectation, null);
            }
        });
        return this;
    }

    private PartitionAssert checkProducers(Expectation<PartitionProducers> expectation) {
        return check(producers(), expectation);
    }

    private Subject<PartitionProducers> producers() {
        isNotNull();
        return Subject.of(actual, LED, () -> PartitionProducers.of(actual), PartitionProducers::state);
    }

    /** Checks what the controller decides. The metadata log has each of its values. */
    private PartitionAssert checkDecision(Expectation<PartitionState> expectation) {
        return check(partition().recalling((period, first, last) -> period.of(first)), expectation);
    }

    private PartitionAssert check(Expectation<PartitionState> expectation) {
        return check(partition(), expectation);
    }

    private Subject<PartitionState> partition() {
        isNotNull();
        return Subject.of(actual, "partition", actual::snapshotIfPresent, state -> state);
    }
}
