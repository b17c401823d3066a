package io.tidemark;

import io.tidemark.broker.faults.control.BrokerCommand.CallApi;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.DeleteGroupsRequest;
import io.tidemark.broker.protocol.message.OffsetCommitRequest;
import io.tidemark.broker.protocol.message.ProduceResponse;
import io.tidemark.broker.protocol.message.TxnOffsetCommitRequest;
import io.tidemark.broker.protocol.message.WriteTxnMarkersRequest;
import io.tidemark.broker.protocol.message.WriteTxnMarkersRequest.WritableTxnMarker;
import io.tidemark.broker.protocol.message.WriteTxnMarkersRequest.WritableTxnMarkerTopic;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.AcknowledgedWrite;
import io.tidemark.internal.nodes.account.RefusedWrite;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.nodes.node.Readiness;
import io.tidemark.internal.observe.inspection.PartitionInspection;
import io.tidemark.internal.support.failures.Closing;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.requests.ObservedMessage;
import io.tidemark.requests.RequestFault;
import io.tidemark.requests.RequestObserver;
import io.tidemark.requests.RequestRule;
import io.tidemark.settings.Habit;
import io.tidemark.state.GroupState;
import io.tidemark.state.GroupState.Member;
import io.tidemark.state.NodeState;
import io.tidemark.state.PartitionState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;

/**
 * Makes a cluster show {@linkplain Habit habits} until this object is closed. With JUnit,
 * {@code -Dtidemark.manners=worst} does that during each test method. Thread-safe.
 *
 * <pre>{@code
 * try (ClusterHabits habits = ClusterHabits.on(cluster, Habit.parse("worst"))) {
 *     new Billing(cluster.bootstrapServers()).run();
 * }
 * }</pre>
 */
@ApiStatus.Stable
public final class ClusterHabits implements AutoCloseable {
    /** The default of {@code fetch.max.wait.ms}. A broker may take longer, but tests would then exceed their own limits. */
    private static final Duration LATE = Duration.ofMillis(500);

    private static final int LATE_FETCHES = 3;

    /** A round trip for each of many thousands of records would only make a test exceed its time. */
    private static final int SINGLE_RECORDS = 200;

    /** The producer of the markers that cause gaps. No controller hands this id out. */
    private static final long OTHER_PRODUCER_ID = Long.MAX_VALUE - 1;

    private static final long MARKER_TIMEOUT_MS = 5_000;

    private final Cluster cluster;
    private final boolean refusesWrites;
    private final When start;
    private final Predicate<String> isSpared;
    private final Queue<AutoCloseable> rules = new ConcurrentLinkedQueue<>();
    private final Set<String> movedPartitions = ConcurrentHashMap.newKeySet();
    private final Set<String> rebalancedGroups = ConcurrentHashMap.newKeySet();
    private final Map<RequestFault, Habit> faults = new ConcurrentHashMap<>();
    private final Set<Habit> shown = ConcurrentHashMap.newKeySet();

    private ClusterHabits(Cluster cluster, Set<Habit> habits, Predicate<String> isSpared) {
        this.cluster = cluster;
        this.refusesWrites = habits.contains(Habit.RETRIABLE_ERRORS);
        this.start = ClusterAccount.now(cluster);
        this.isSpared = isSpared;
    }

    /**
     * Gives a cluster some habits. Those that change requests or answers also end when the cluster is healed or reset.
     *
     * @throws UnsupportedOperationException if the backend cannot cause faults on requests
     */
    public static ClusterHabits on(Cluster cluster, Set<Habit> habits) {
        return on(cluster, habits, clientId -> false);
    }

    static ClusterHabits on(Cluster cluster, Set<Habit> habits, Predicate<String> isSpared) {
        ClusterHabits begun = new ClusterHabits(cluster, habits, isSpared);
        cluster.attachments.put(ClusterHabits.class, begun);
        for (Habit habit : new TreeSet<>(habits)) {
            RequestRule all = ClusterInternals.requests(cluster).whenDeclared(fault -> begun.faults.put(fault, habit));
            begun.rules.addAll(begun.rulesOf(habit, all));
        }
        return begun;
    }

    /** Returns true if a cluster has ever got habits. */
    static boolean wereOn(Cluster cluster) {
        return cluster.attachments.containsKey(ClusterHabits.class);
    }

    /** Returns the habits that a client has met so far. */
    public Set<Habit> met() {
        Set<Habit> met = new TreeSet<>(shown);
        faults.forEach((fault, habit) -> {
            if (fault.triggerCount() > 0) {
                met.add(habit);
            }
        });
        return met;
    }

    private List<AutoCloseable> rulesOf(Habit habit, RequestRule all) {
        RequestRule first = all.timesForEachClient(1);
        RequestRule firstCommit = first.on(ApiKey.OFFSET_COMMIT, ApiKey.TXN_OFFSET_COMMIT, ApiKey.END_TXN);
        return switch (habit) {
            case ONE_RECORD_PER_POLL ->
                List.of(all.timesForEachClient(SINGLE_RECORDS).answerOneRecord());
            case EMPTY_POLLS -> List.of(all.timesForEachClient(LATE_FETCHES).delayRecords(LATE));
            case SMALL_BATCHES -> List.of(all.splitBatches());
            case OFFSET_GAPS -> List.of(afterEachWrite(all, this::appendMarker));
            case REBALANCES -> List.of(first.on(ApiKey.HEARTBEAT).answer(ErrorCode.REBALANCE_IN_PROGRESS));
            case REDELIVERY ->
                List.of(all.on(ApiKey.OFFSET_COMMIT, ApiKey.TXN_OFFSET_COMMIT, ApiKey.DELETE_GROUPS)
                        .intercept(this::onGroupRequest));
            case RETRIABLE_ERRORS ->
                List.of(
                        first.on(ApiKey.PRODUCE, ApiKey.LIST_OFFSETS).answer(ErrorCode.NOT_LEADER_OR_FOLLOWER),
                        firstCommit
                                .on(ApiKey.OFFSET_FETCH, ApiKey.INIT_PRODUCER_ID)
                                .answer(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS));
            case LATE_ANSWERS ->
                List.of(firstCommit.on(ApiKey.PRODUCE, ApiKey.SYNC_GROUP).delay(LATE));
            case MOVING_LEADERS -> List.of(afterEachWrite(all, this::moveLeaderOnce));
        };
    }

    /** The producer gets its answer after the action, so its next write comes after it too. */
    private RequestObserver afterEachWrite(RequestRule all, ObjIntConsumer<PartitionState> onLeader) {
        return all.on(ApiKey.PRODUCE).intercept(message -> {
            if (message.body() instanceof ProduceResponse response) {
                AcknowledgedWrite.in(response, cluster.partitionsNow())
                        .forEach(write -> onLeader.accept(write.partition(), message.nodeId()));
            }
        });
    }

    /** Waits until the leader has the marker, and not until it is replicated, which a fault of the test may prevent. */
    private void appendMarker(PartitionState partition, int leader) {
        WritableTxnMarker abort = new WritableTxnMarker()
                .setProducerId(OTHER_PRODUCER_ID)
                .setTopics(List.of(new WritableTxnMarkerTopic()
                        .setName(partition.topic())
                        .setPartitionIndexes(List.of(partition.partition()))));
        Future<?> replicated = cluster.members()
                .broker(leader)
                .current()
                .send(new CallApi(new WriteTxnMarkersRequest().setMarkers(List.of(abort))));
        PartitionHandle now = cluster.partition(partition.topic(), partition.partition());
        Readiness.awaitNothing(
                cluster.members(),
                () -> replicated.isDone()
                                || !cluster.view()
                                        .partition(now.topic(), now.partition())
                                        .logEndOffset(leader)
                                        .equals(partition.logEndOffset(leader))
                        ? List.of()
                        : List.of(now),
                "The leader has not appended a marker",
                MARKER_TIMEOUT_MS);
        shown.add(Habit.OFFSET_GAPS);
    }

    /** An election could wait for a broker that the test has taken down, so leaders move only while all nodes run. */
    private void moveLeaderOnce(PartitionState partition, int leader) {
        boolean isHealthy = cluster.nodes().stream().allMatch(node -> node.state() == NodeState.RUNNING)
                && cluster.running().control().links().holds().isEmpty();
        if (isHealthy
                && partition.isr().size() > 1
                && movedPartitions.add(partition.topicId() + "-" + partition.partition())) {
            cluster.leadership().move(partition.topic(), partition.partition());
            shown.add(Habit.MOVING_LEADERS);
        }
    }

    private void onGroupRequest(ObservedMessage message) {
        if (message.body() instanceof DeleteGroupsRequest deletion) {
            // The next test of a suite on this cluster may create a group with the same id.
            deletion.groupsNames().forEach(rebalancedGroups::remove);
        } else if (message.body() instanceof OffsetCommitRequest commit
                && !commit.memberId().isEmpty()) {
            commit.topics()
                    .forEach(topic -> topic.partitions()
                            .forEach(each -> expireOnce(
                                    commit.groupId(),
                                    commit.memberId(),
                                    topic.name(),
                                    topic.topicId(),
                                    each.partitionIndex(),
                                    each.committedOffset())));
        } else if (message.body() instanceof TxnOffsetCommitRequest commit
                && !commit.memberId().isEmpty()) {
            commit.topics()
                    .forEach(topic -> topic.partitions()
                            .forEach(each -> expireOnce(
                                    commit.groupId(),
                                    commit.memberId(),
                                    topic.name(),
                                    topic.topicId(),
                                    each.partitionIndex(),
                                    each.committedOffset())));
        }
    }

    private void expireOnce(String groupId, String memberId, String topic, Uuid topicId, int index, long offset) {
        GroupState group = rebalancedGroups.contains(groupId)
                ? null
                : cluster.group(groupId).snapshotIfPresent().orElse(null);
        if (group == null) {
            return;
        }
        for (Member member : group.members()) {
            if (member.memberId().equals(memberId)
                    && !isSpared.test(member.clientId())
                    && cluster.partitionsNow().stream()
                            .filter(each ->
                                    each.topic().equals(topic) || each.topicId().equals(topicId.toString()))
                            .anyMatch(each -> each.partition() == index && finishesARecord(group, member, each, offset))
                    && !wouldRepairALoss(group)) {
                rebalancedGroups.add(groupId);
                cluster.groups().expireMember(groupId, member.clientId());
                shown.add(Habit.REDELIVERY);
            }
        }
    }

    /**
     * Returns true if a write was refused and dropped while the group had records that it has not committed yet. If these came again,
     * the application would write the lost record after all. So their commit succeeds, and a later one fails.
     */
    private boolean wouldRepairALoss(GroupState group) {
        if (refusesWrites) {
            // An application may commit while its write still lingers in the producer.
            Wait.upTo(LATE, "lingering writes").every(LATE).until(() -> false);
        }
        return Wait.upTo(RefusedWrite.RETRY_MS, "retries")
                .every(Duration.ofMillis(20))
                .until(
                        () -> RefusedWrite.since(start, ClusterAccount.of(cluster)),
                        all -> all.stream().noneMatch(RefusedWrite::awaitsRetry))
                .stream()
                .filter(refused -> !refused.isSentAgain())
                .flatMap(refused -> refused.inputSince(start))
                .anyMatch(input -> input.groupId().equals(group.groupId())
                        && group.committed().getOrDefault(input.partition().toString(), 0L) < input.endOffset());
    }

    /** Consumers also commit where they begin and after transaction markers, and repeat their commits while they are idle. */
    private boolean finishesARecord(GroupState group, Member member, PartitionState partition, long offset) {
        long before = group.committed().getOrDefault(partition.name(), 0L);
        PartitionInspection log = new PartitionInspection(
                cluster.members(), new TopicPartition(partition.topic(), partition.partition()));
        if (offset <= before
                || (partition.highWatermark().isPresent()
                        && log.lagFrom(partition, before) == log.lagFrom(partition, offset))) {
            return false;
        }
        Account account = ClusterAccount.of(cluster);
        return !account.hasAllReads()
                || account.deliveries().stream()
                        .anyMatch(delivery -> delivery.clientId().equals(member.clientId())
                                && delivery.partition().toString().equals(partition.name())
                                && delivery.fromOffset() < offset);
    }

    /** Ends the habits. Markers and leaders stay where they are. Calling it again has no effect. */
    @Override
    public void close() {
        Closing closing = new Closing();
        for (AutoCloseable rule = rules.poll(); rule != null; rule = rules.poll()) {
            closing.run(rule);
        }
        closing.rethrow("end the habits of " + cluster);
    }
}
