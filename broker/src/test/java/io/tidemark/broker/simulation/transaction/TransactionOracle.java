package io.tidemark.broker.simulation.transaction;

import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.record.EndTransactionMarker;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.replication.HostedPartitions;
import io.tidemark.broker.simulation.client.ReadCommittedView;
import io.tidemark.broker.simulation.oracle.ClusterOracle;
import io.tidemark.broker.simulation.transaction.TransactionalRequests.Owner;
import io.tidemark.broker.simulation.world.CheckFamily;
import io.tidemark.broker.simulation.world.InvariantViolation;
import io.tidemark.broker.simulation.world.SimulatedNode;
import io.tidemark.broker.simulation.world.World;
import io.tidemark.broker.types.TopicPartition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks the invariants of transactions. It compares the responses that clients receive with the committed records of
 * {@code __transaction_state} ({@link TransactionStateModel}) and of the partitions that the transactions write to
 * ({@link PartitionTransactions}). After every event, it reads the logs up to their leaders' high watermarks.
 *
 * <ul>
 *   <li>INV-40, INV-41: read_committed consumers receive no record and no latest offset above the last stable offset of
 *       the committed log. They keep no record of a transaction that is not committed, and at the end they have all
 *       committed records in order ({@link #onRead}, {@link #checkRead}).
 *   <li>INV-42: the last stable offset of a replica is that of the committed log ({@link #look}).
 *   <li>INV-43: the markers of a transaction are the same in all its partitions. Each acknowledged record of a
 *       committed transaction is in the log once, and its offsets are committed with it. A transaction that no client
 *       asked to commit is aborted.
 *   <li>INV-44: a marker is written, and EndTxn is answered, only after the decision is durable. The transaction is
 *       complete only after all its markers. No transaction stays open after all faults are healed ({@link #missing}).
 *   <li>INV-45: the coordinator epoch of a producer's markers never decreases (PartitionTransactions), and a marker
 *       of the previous coordinator is rejected (MarkerReplayer).
 *   <li>INV-46: the producer epoch of its markers never decreases either, and in version 2 each end raises it.
 *   <li>INV-47: the state transitions of a transactional id are legal (TransactionStateModel), and EndTxn returns
 *       the producer epoch of the next transaction.
 *   <li>INV-48: an epoch from InitProducerId is durable, assigned once, and higher than all earlier ones. From then on,
 *       no request with an older epoch succeeds. Runs are too short to use up all epochs of a producer id.
 *   <li>INV-49: in version 1, an abort that no producer asked for raises the epoch. Abandoned transactions time out.
 *   <li>INV-50: no transaction has records in a partition that was not added to it at the coordinator.
 *   <li>INV-51: offset commits of an unknown group member are rejected (TransactionalClient).
 *   <li>INV-52: fetched offsets belong to a committed transaction. Stable ones are not older than the last offset that
 *       was committed before the request ({@link #onOffset}).
 * </ul>
 *
 * <p>A partition that has lost committed records is no longer read, and the checks that need it end. For a partition of
 * {@code __transaction_state}, those are the checks of its transactional ids: Kafka's
 * {@code TransactionStateManager.loadTransactionMetadata} believes the log, so epochs are given out again, and
 * {@code TransactionMarkerRequestCompletionHandler.onComplete} gives up a transaction whose marker is fenced. The last
 * stable offsets and the reads of the other partitions are still checked.
 */
final class TransactionOracle implements ClusterOracle.BrokerCheck, ReadCommittedView.Oracle {
    private final World world;
    private final ClusterOracle oracle;
    private final String topic;
    private final boolean isVersionTwo;
    private final TransactionStateModel states;
    private final Map<TopicPartition, PartitionTransactions> logs = new TreeMap<>();
    private final Map<String, SimulatedTransaction> attempts = new HashMap<>();
    private final Map<String, List<Given>> given = new HashMap<>();
    private final Set<String> askedEnds = new HashSet<>();
    private final Map<String, Long> acknowledgedOffsets = new HashMap<>();
    private final DueMarkers dueMarkers = new DueMarkers(logs);
    private MetadataImage imageOfCoordinator = MetadataImage.EMPTY;
    private long beganCount;
    private long committedCount;

    private record Given(Owner owner, long atUs) {}

    TransactionOracle(World world, ClusterOracle oracle, String topic, boolean isVersionTwo) {
        this.world = world;
        this.oracle = oracle;
        this.topic = topic;
        this.isVersionTwo = isVersionTwo;
        this.states = new TransactionStateModel(isVersionTwo, new Steps());
    }

    // --- reports of the clients

    SimulatedTransaction onBegin(TransactionalId id, Owner owner) {
        SimulatedTransaction attempt =
                new SimulatedTransaction(id, id.nextAttempt(), owner.producerId(), owner.producerEpoch());
        attempts.put(attempt.name(), attempt);
        beganCount++;
        return attempt;
    }

    void onInitialized(int client, TransactionalId id, Owner owner, long askedUs) {
        note(client, "initialized " + id + ", " + owner);
        List<Given> before = given.computeIfAbsent(id.name(), name -> new ArrayList<>());
        for (Given one : before) {
            boolean isSameId = one.owner.producerId() == owner.producerId();
            if (isSameId
                    && (one.owner.equals(owner)
                            || (one.atUs < askedUs && one.owner.producerEpoch() > owner.producerEpoch()))) {
                fail(id, "[INV-48] " + id + " was assigned " + owner + " after " + one.owner);
            }
        }
        before.add(new Given(owner, world.nowUs()));
        if (!states.isInitialized(id.name(), owner.producerId(), owner.producerEpoch())) {
            fail(id, "[INV-48] " + id + " was assigned " + owner + " before that was durable");
        }
    }

    /** Checks that a producer's request succeeded only if no newer epoch had been assigned before it was sent. */
    void onSuccess(int client, TransactionalId id, Owner owner, long sentUs, String what) {
        for (Given one : given.getOrDefault(id.name(), List.of())) {
            boolean isNewer =
                    one.owner.producerId() != owner.producerId() || one.owner.producerEpoch() > owner.producerEpoch();
            if (isNewer && one.atUs < sentUs) {
                fail(
                        id,
                        "[INV-48] Client " + client + " " + what + " as " + owner + " of " + id + ", although "
                                + one.owner + " was assigned before the request was sent");
            }
        }
    }

    void onWritten(@Nullable SimulatedTransaction attempt, int partition, List<String> values) {
        if (attempt != null) {
            attempt.acknowledged
                    .computeIfAbsent(partition, number -> new ArrayList<>())
                    .addAll(values);
        }
    }

    void onEndAsked(SimulatedTransaction attempt, boolean isCommit) {
        if (isCommit) {
            attempt.fate = SimulatedTransaction.Fate.COMMIT_ASKED;
        }
        askedEnds.add(end(attempt.id.name(), attempt.producerId, attempt.producerEpoch, isCommit));
    }

    void onAbortAsked(String id, Owner owner) {
        askedEnds.add(end(id, owner.producerId(), owner.producerEpoch(), false));
    }

    private static String end(String id, long producerId, short producerEpoch, boolean isCommit) {
        return id + "/" + producerId + "/" + producerEpoch + "/" + isCommit;
    }

    void onEnded(int client, SimulatedTransaction attempt, boolean isCommit, Owner next) {
        note(client, (isCommit ? "committed " : "aborted ") + attempt);
        attempt.fate = isCommit ? SimulatedTransaction.Fate.COMMITTED : SimulatedTransaction.Fate.ABORTED;
        committedCount += isCommit ? 1 : 0;
        int expectedEpoch = attempt.producerEpoch + (isVersionTwo ? 1 : 0);
        if (next.producerId() != attempt.producerId || next.producerEpoch() != expectedEpoch) {
            fail(attempt.id, "[INV-47] EndTxn of " + attempt + " returned an unexpected producer: " + next);
        }
        if (!states.isPrepared(next.producerId(), next.producerEpoch(), isCommit)) {
            fail(attempt.id, "[INV-44] EndTxn of " + attempt + " was answered before the decision was durable");
        }
        if (attempt.isCommittedByMarker != null && attempt.isCommittedByMarker != isCommit) {
            fail(attempt.id, "[INV-43] The response to EndTxn of " + attempt + " contradicts the marker in the log");
        }
        if (isCommit && attempt.hasOffsets) {
            acknowledgedOffsets.merge(attempt.id.group(), (long) attempt.number, Math::max);
        }
    }

    /**
     * @param mayBe whether the transaction may be committed nevertheless, as an earlier request had no clear response
     */
    void onNotEnded(SimulatedTransaction attempt, boolean mayBe) {
        if (!mayBe) {
            attempt.fate = SimulatedTransaction.Fate.ABORTED;
            if (Boolean.TRUE.equals(attempt.isCommittedByMarker)) {
                fail(attempt.id, "[INV-43] EndTxn of " + attempt + " was rejected, but the transaction is committed");
            }
        }
    }

    @Override
    public void onRead(int client, TopicPartition partition, long offset, String value) {
        SimulatedTransaction attempt = attempt(value);
        PartitionTransactions log = logs.get(partition);
        if (attempt == null || log == null || oracle.hasLost(partition)) {
            return;
        }
        if (offset >= log.lastStableOffset(log.end())) {
            if (offset < log.exposedBelow) {
                return;
            }
            throw new InvariantViolation("[INV-40] Client " + client + " read " + value + " at offset " + offset
                    + " of " + partition + ", but the last stable offset is " + log.lastStableOffset(log.end()));
        }
        if (!log.committed().containsKey(offset)) {
            throw new InvariantViolation("[INV-40] Client " + client + " read " + value + " at offset " + offset
                    + " of " + partition + " as committed, but it belongs to " + attempt);
        }
    }

    @Override
    public void onLatest(int client, TopicPartition partition, long offset) {
        PartitionTransactions log = logs.get(partition);
        if (log != null
                && !oracle.hasLost(partition)
                && offset > Math.max(log.exposedBelow, log.lastStableOffset(log.end()))) {
            throw new InvariantViolation("[INV-41] Client " + client + " got the latest offset of " + partition + " as "
                    + offset + ", but the last stable offset is " + log.lastStableOffset(log.end()));
        }
    }

    /** Returns the last committed marker of a partition; null if there is none, or if a replica may not know it. */
    MarkerReplayer.@Nullable Marker lastMarker(TopicPartition partition) {
        PartitionTransactions log = logs.get(partition);
        return log == null || log.lastMarker() == null || oracle.isRemoved(partition, log.lastMarkerOffset())
                ? null
                : log.lastMarker();
    }

    /** Returns whether a broker is the coordinator of a group. */
    boolean isCoordinator(int broker, String group) {
        return oracle.isCoordinator(broker, TransactionOptions.OFFSETS_TOPIC, group);
    }

    boolean isCoordinator(int broker, TransactionalId id) {
        return oracle.isCoordinator(broker, TransactionOptions.STATE_TOPIC, id.name());
    }

    /** Returns the last acknowledged offset of a group, which a request that is sent now has to return. */
    long acknowledgedOffset(String group) {
        return acknowledgedOffsets.getOrDefault(group, -1L);
    }

    /**
     * Checks the committed offset of a group that a client has fetched. It is the number of a transaction.
     *
     * @param least the last acknowledged offset when the request was sent
     */
    void onOffset(int client, TransactionalId id, long offset, boolean isStable, long least) {
        if (hasLostOffsets(id)) {
            return;
        }
        SimulatedTransaction attempt = attempts.get("t" + id.number() + "." + offset);
        boolean isKnown = attempt != null && attempt.hasOffsets;
        if (offset >= 0 && (!isKnown || !isCommittedInLog(attempt))) {
            fail(
                    id,
                    "[INV-52] Client " + client + " got offset " + offset + " of " + id.group() + ", but it belongs to "
                            + attempt);
        }
        if (isStable && offset < least) {
            fail(
                    id,
                    "[INV-52] Client " + client + " got offset " + offset + " of " + id.group() + " as stable, but "
                            + least + " was already committed");
        }
    }

    /** In version 1, transactions share an epoch, so it also counts whether the client has asked to commit this one. */
    private boolean isCommittedInLog(SimulatedTransaction attempt) {
        short markerEpoch = (short) (attempt.producerEpoch + (isVersionTwo ? 1 : 0));
        boolean mayBe = attempt.fate == SimulatedTransaction.Fate.COMMIT_ASKED
                || attempt.fate == SimulatedTransaction.Fate.COMMITTED;
        return mayBe && states.isPrepared(attempt.producerId, markerEpoch, true);
    }

    void onUnexpected(int client, TransactionalId id, String what) {
        fail(id, "Client " + client + ": " + what);
    }

    /** Checks the acceptance of a marker of an earlier coordinator. */
    void onAcceptedAgain(MarkerReplayer.Marker marker) {
        if (!oracle.hasLost(marker.partition())) {
            throw new InvariantViolation("[INV-45] " + marker + " was accepted with an older coordinator epoch");
        }
    }

    private void fail(TransactionalId id, String what) {
        if (!hasLostState(id.name())) {
            throw new InvariantViolation(what);
        }
    }

    private void fail(long producerId, String what) {
        if (!hasLostState(producerId)) {
            throw new InvariantViolation(what);
        }
    }

    private void note(int client, String what) {
        world.trace().note(world.nowUs(), client, what, 0, 0);
    }

    private @Nullable SimulatedTransaction attempt(String value) {
        String name = SimulatedTransaction.nameOf(value);
        return name == null ? null : attempts.get(name);
    }

    /** Returns whether the coordinator of a transactional id has lost committed records. */
    boolean hasLostState(String id) {
        return oracle.hasLost(oracle.partitionOf(TransactionOptions.STATE_TOPIC, id));
    }

    /** A producer id that no record has named may come from a partition that is no longer read. */
    private boolean hasLostState(long producerId) {
        for (TransactionStateModel.Step step : states.lastSteps()) {
            if (step.producerId() == producerId) {
                return hasLostState(step.id());
            }
        }
        return hasLostAny(TransactionOptions.STATE_TOPIC);
    }

    private boolean hasLostAny(String name) {
        return oracle.existingPartitions().stream()
                .anyMatch(model -> model.name.topic().equals(name) && model.hasLost());
    }

    /** Returns whether the coordinator of an id's group has lost committed records, which may include markers. */
    boolean hasLostOffsets(TransactionalId id) {
        return oracle.hasLost(oracle.partitionOf(TransactionOptions.OFFSETS_TOPIC, id.group()));
    }

    /** Returns whether a partition of the topic has lost committed records, which may include batches and markers. */
    boolean hasLostRecords(int partition) {
        return oracle.hasLost(new TopicPartition(topic, partition));
    }

    private boolean isData(String name) {
        return name.equals(topic) || name.equals(TransactionOptions.OFFSETS_TOPIC);
    }

    // --- checks after each event

    /** Checks the replicas of a node. The data has to be read before the transaction states that refer to it. */
    @Override
    public void look(SimulatedNode node, HostedPartitions hosted) throws IOException {
        for (HostedPartition replica : hosted.partitions()) {
            if (isData(replica.topicPartition().topic()) && !oracle.hasLost(replica.topicPartition())) {
                lookAtData(node, replica);
            }
        }
        for (HostedPartition replica : hosted.partitions()) {
            if (replica.isLeader()
                    && replica.topicPartition().topic().equals(TransactionOptions.STATE_TOPIC)
                    && !oracle.hasLost(replica.topicPartition())) {
                imageOfCoordinator = hosted.image();
                states.read(replica);
            }
        }
    }

    private void lookAtData(SimulatedNode node, HostedPartition replica) throws IOException {
        PartitionTransactions log =
                logs.computeIfAbsent(replica.topicPartition(), name -> new PartitionTransactions(name, new Spans()));
        long highWatermark = replica.highWatermark();
        // A follower is the first to show committed records only if it has stepped down in the task that committed
        // them.
        if (highWatermark > log.end()
                && (replica.isLeader() || (!replica.isOffline() && oracle.isCommittedUpToItsWatermark(replica)))) {
            log.read(replica, highWatermark);
        }
        if (replica.isOffline()) {
            // The replica may have committed records as leader in the task in which it lost its disk.
            return;
        }
        // A replica with an older high watermark may not know the last committed markers yet.
        boolean isAllKnown = highWatermark == log.end();
        long expected = log.lastStableOffset(log.end());
        long told = replica.lastStableOffset();
        if (told > expected && oracle.mayTakeMarkerForCommitted(node.id(), replica)) {
            log.exposedBelow = Math.max(log.exposedBelow, told);
        } else if (isAllKnown ? told != expected : told > expected) {
            throw new InvariantViolation("[INV-42] The last stable offset of " + log + " on broker " + node.id()
                    + " is " + told + ", but the log that is committed up to " + log.end() + " gives " + expected);
        }
    }

    private final class Spans implements PartitionTransactions.Listener {
        @Override
        public void onViolation(long producerId, String what) {
            fail(producerId, what);
        }

        @Override
        public void onBegin(PartitionTransactions log, PartitionTransactions.Span span) {
            if (!states.isAdded(log.name(), span.producerId, span.producerEpoch)) {
                fail(
                        span.producerId,
                        "[INV-50] Partition " + log + " has " + span + ", but was never added at the coordinator");
            }
        }

        @Override
        public void onMarker(
                PartitionTransactions log,
                long offset,
                long producerId,
                short producerEpoch,
                EndTransactionMarker marker,
                PartitionTransactions.@Nullable Span span) {
            if (!states.isPrepared(producerId, producerEpoch, marker.commit())) {
                fail(
                        producerId,
                        "[INV-44] The marker of producer id " + producerId + ", epoch "
                                + producerEpoch
                                + ", at offset " + offset + " of " + log + " says "
                                + (marker.commit() ? "commit" : "abort")
                                + ", which its coordinator has not decided");
            }
            if (span == null) {
                return;
            }
            if (isVersionTwo && producerEpoch <= span.producerEpoch) {
                fail(
                        producerId,
                        "[INV-46] The marker at offset " + offset + " of " + log + " has epoch " + producerEpoch
                                + ", which is not above that of " + span);
            }
            span.values.values().forEach(value -> onEnd(log, value, marker.commit()));
        }

        private void onEnd(PartitionTransactions log, String value, boolean isCommit) {
            SimulatedTransaction attempt = attempt(value);
            if (attempt == null) {
                return;
            }
            boolean isAgainst = isCommit
                    ? attempt.fate == SimulatedTransaction.Fate.OPEN
                            || attempt.fate == SimulatedTransaction.Fate.ABORTED
                    : attempt.fate == SimulatedTransaction.Fate.COMMITTED;
            if (isAgainst || (attempt.isCommittedByMarker != null && attempt.isCommittedByMarker != isCommit)) {
                fail(
                        attempt.id,
                        "[INV-43] " + value + " in " + log + " is " + (isCommit ? "committed" : "aborted")
                                + ", which contradicts " + attempt);
            }
            attempt.isCommittedByMarker = isCommit;
        }
    }

    private final class Steps implements TransactionStateModel.Listener {
        @Override
        public boolean isEndAsked(String transactionalId, long producerId, short producerEpoch, boolean isCommit) {
            return askedEnds.contains(end(transactionalId, producerId, producerEpoch, isCommit));
        }

        @Override
        public void onPrepared(TransactionStateModel.Step prepared) {
            dueMarkers.onPrepared(prepared, imageOfCoordinator);
        }

        @Override
        public void onComplete(TransactionStateModel.Step prepared, boolean isCommit) {
            if (!isVersionTwo) {
                // The next transaction has the same epoch.
                askedEnds.remove(end(prepared.id(), prepared.producerId(), prepared.producerEpoch(), isCommit));
            }
            dueMarkers.onComplete(prepared, isCommit, oracle::hasLost);
        }
    }

    // --- checks at the end of the run

    /** Describes a transaction that has not ended yet; empty if there is none. */
    String missing() {
        for (TransactionStateModel.Step step : states.lastSteps()) {
            if (!step.isIdle() && !hasLostState(step.id())) {
                return "a transaction has not ended: " + step;
            }
        }
        for (PartitionTransactions log : logs.values()) {
            for (PartitionTransactions.Span open : log.openSpans()) {
                if (!oracle.hasLost(log.name()) && !hasLostState(open.producerId)) {
                    return "partition " + log + " still has " + open;
                }
            }
        }
        return "";
    }

    /** A transaction that its coordinator has lost stays open, so a consumer may never get past it. */
    @Override
    public boolean isWhole(TopicPartition partition, long offset) {
        PartitionTransactions log = logs.get(partition);
        return log == null || oracle.hasLost(partition) || offset >= log.lastStableOffset(log.end());
    }

    /** Returns whether {@link #lastOffset} is certain. The only marker that tells an outcome may be in a lost partition. */
    boolean isLastOffsetKnown(TransactionalId id) {
        long last = lastOffset(id);
        return !hasLostState(id.name())
                && !hasLostOffsets(id)
                && attempts.values().stream()
                        .noneMatch(attempt -> attempt.id == id
                                && attempt.number > last
                                && attempt.hasOffsets
                                && attempt.fate == SimulatedTransaction.Fate.COMMIT_ASKED
                                && attempt.acknowledged.keySet().stream().allMatch(this::hasLostRecords));
    }

    /** Returns the number of the last committed transaction with offsets; -1 if there is none. */
    long lastOffset(TransactionalId id) {
        long last = -1;
        for (SimulatedTransaction attempt : attempts.values()) {
            if (attempt.id == id && attempt.hasOffsets && attempt.isCommitted()) {
                last = Math.max(last, attempt.number);
            }
        }
        return last;
    }

    void checkEnd() {
        Map<Integer, Map<String, Integer>> counts = new HashMap<>();
        logs.forEach((partition, log) -> {
            if (partition.topic().equals(topic)) {
                log.committed()
                        .values()
                        .forEach(value -> counts.computeIfAbsent(partition.partition(), number -> new HashMap<>())
                                .merge(value, 1, Integer::sum));
            }
        });
        for (SimulatedTransaction attempt : attempts.values()) {
            attempt.acknowledged.forEach((partition, values) -> {
                if (hasLostRecords(partition)) {
                    return;
                }
                for (String value : values) {
                    int count = counts.getOrDefault(partition, Map.of()).getOrDefault(value, 0);
                    if (count != (attempt.isCommitted() ? 1 : 0)) {
                        fail(
                                attempt.id,
                                "[INV-43] " + value + " in partition " + partition + " is committed " + count
                                        + " times, but belongs to " + attempt);
                    }
                }
            });
        }
    }

    @Override
    public void checkRead(int client, TopicPartition partition, List<String> kept) {
        PartitionTransactions log = logs.get(partition);
        if (log == null || oracle.hasLost(partition)) {
            return;
        }
        Set<String> read = new HashSet<>(kept);
        List<String> expected = log.committed().headMap(log.lastStableOffset(log.end())).entrySet().stream()
                .filter(one -> read.contains(one.getValue()) || !oracle.isRemoved(partition, one.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        if (!kept.equals(expected)) {
            int same = 0;
            while (same < Math.min(kept.size(), expected.size())
                    && kept.get(same).equals(expected.get(same))) {
                same++;
            }
            throw new InvariantViolation(
                    "[INV-40] Client " + client + " has read " + kept.size() + " committed records of "
                            + partition + ", but there are " + expected.size() + "; they differ after " + same + ": "
                            + (same < kept.size() ? kept.get(same) : "nothing") + " instead of "
                            + (same < expected.size() ? expected.get(same) : "nothing"));
        }
    }

    /** Adds the partitions that transactions write to, to the subjects of the checks. */
    void count(Map<CheckFamily, CheckFamily.Extent> extents) {
        logs.keySet().forEach(partition -> CheckFamily.TRANSACTIONS.count(extents, !oracle.hasLost(partition)));
    }

    String summary() {
        return beganCount + " transactions, " + committedCount + " acknowledged commits";
    }
}
