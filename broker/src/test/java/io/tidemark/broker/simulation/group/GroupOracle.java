package io.tidemark.broker.simulation.group;

import io.tidemark.broker.coordinator.CoordinatorPartition;
import io.tidemark.broker.coordinator.CoordinatorRecord;
import io.tidemark.broker.metadata.TopicImage;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.group.ConsumerGroupCurrentMemberAssignmentKey;
import io.tidemark.broker.protocol.group.ConsumerGroupCurrentMemberAssignmentValue;
import io.tidemark.broker.protocol.group.ConsumerGroupMetadataKey;
import io.tidemark.broker.protocol.group.ConsumerGroupMetadataValue;
import io.tidemark.broker.protocol.group.ConsumerGroupTargetAssignmentMetadataKey;
import io.tidemark.broker.protocol.group.ConsumerGroupTargetAssignmentMetadataValue;
import io.tidemark.broker.protocol.group.GroupMetadataKey;
import io.tidemark.broker.protocol.group.GroupMetadataValue;
import io.tidemark.broker.protocol.group.GroupRecordTypes;
import io.tidemark.broker.protocol.group.OffsetCommitKey;
import io.tidemark.broker.protocol.group.OffsetCommitValue;
import io.tidemark.broker.protocol.group.StreamsGroupCurrentMemberAssignmentKey;
import io.tidemark.broker.protocol.group.StreamsGroupCurrentMemberAssignmentValue;
import io.tidemark.broker.protocol.group.StreamsGroupMetadataKey;
import io.tidemark.broker.protocol.group.StreamsGroupMetadataValue;
import io.tidemark.broker.protocol.group.StreamsGroupTargetAssignmentMetadataKey;
import io.tidemark.broker.protocol.group.StreamsGroupTargetAssignmentMetadataValue;
import io.tidemark.broker.protocol.share.ShareRecordTypes;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.replication.HostedPartitions;
import io.tidemark.broker.simulation.oracle.ClusterOracle;
import io.tidemark.broker.simulation.world.CheckFamily;
import io.tidemark.broker.simulation.world.InvariantViolation;
import io.tidemark.broker.simulation.world.SimulatedNode;
import io.tidemark.broker.simulation.world.World;
import io.tidemark.broker.types.TopicPartition;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks the invariants of groups. After every event, it reads the new committed records of the coordinators' topics.
 *
 * <ul>
 *   <li>INV-53: a partition has one owner in each generation or member epoch, and only members commit offsets.
 *   <li>INV-56, INV-69, INV-70: epochs never go back; a partition moves only after its release; no member is ahead of
 *       the assignment ({@link ConsumerGroupModel}).
 *   <li>INV-57: a commit comes from the member that owned the partition in the epoch of the commit.
 *   <li>INV-58: an acknowledged commit is committed in the log, and no later request gets an older offset.
 *   <li>INV-68, INV-77, INV-78, INV-80: the records of share groups ({@link SharePartitionModel}).
 *   <li>INV-82: the same rules hold for the active tasks of streams groups.
 *   <li>INV-73: another coordinator has the same groups ({@link FailoverCheck}).
 * </ul>
 *
 * <p>A partition of {@code __consumer_offsets} that has lost committed records is no longer read, and the checks of its
 * groups end: Kafka's {@code CoordinatorLoaderImpl.load} believes the log, so epochs and offsets go back.
 */
final class GroupOracle implements ClusterOracle.BrokerCheck {
    static final String OFFSETS_TOPIC = "__consumer_offsets";
    static final String SHARE_TOPIC = "__share_group_state";

    private final World world;
    private final ClusterOracle oracle;
    private final ShareOracle shares;
    private final CommittedRecords groupRecords = new CommittedRecords(GroupRecordTypes.INSTANCE, new GroupRecords());
    private final CommittedRecords shareRecords;
    private final Map<String, ConsumerGroupModel> consumerGroups = new TreeMap<>();
    private final Map<String, Set<ConsumerGroupModel.Ownership>> everOwned = new TreeMap<>();
    private final Map<String, ClassicGroupModel> classicGroups = new TreeMap<>();
    private final Map<String, CommittedOffsets> offsets = new TreeMap<>();
    private final Map<String, FailoverCheck> failoverChecks = new TreeMap<>();
    private final Map<String, String> owners = new HashMap<>();

    /**
     * How often each group has begun again. An empty group that changes its type loses its epoch (Kafka's
     * {@code GroupMetadataManager.maybeDeleteEmptyClassicGroup} and {@code maybeDeleteEmptyConsumerGroup}).
     */
    private final Map<String, Integer> beginnings = new HashMap<>();

    private long lastOffset;
    private long acknowledgedCount;

    GroupOracle(World world, ClusterOracle oracle, GroupOptions options) {
        this.world = world;
        this.oracle = oracle;
        this.shares = new ShareOracle(world, oracle, options);
        this.shareRecords = new CommittedRecords(ShareRecordTypes.INSTANCE, shares);
    }

    void watch(String groupId, GroupOptions.Kind kind) {
        failoverChecks.put(groupId, new FailoverCheck(groupId, kind));
    }

    ShareOracle shares() {
        return shares;
    }

    // --- reports of the members

    /** Records that a member owns a partition in an epoch, which is its group's generation for the classic protocol. */
    void onOwned(String groupId, String identity, int epoch, Iterable<TopicPartition> partitions) {
        int beginning = beginning(groupId);
        for (TopicPartition partition : partitions) {
            String key = groupId + "/" + beginning + "/" + epoch + "/" + partition;
            String other = owners.putIfAbsent(key, identity);
            if (other != null && !other.equals(identity)) {
                fail(
                        groupId,
                        "[INV-53] " + partition + " has two owners in epoch " + epoch + " of group " + groupId + ": "
                                + other + " and " + identity);
            }
        }
    }

    /** Returns how often the epochs of a group have started anew. */
    int beginning(String groupId) {
        return beginnings.getOrDefault(groupId, 0);
    }

    /** Returns whether the committed log has a member in a consumer group or streams group. */
    boolean isMember(String memberId) {
        return consumerGroups.values().stream().anyMatch(group -> group.hasMember(memberId));
    }

    /** Returns an offset that was never committed before. */
    long nextOffset() {
        return ++lastOffset;
    }

    void onCommitted(String groupId, TopicPartition partition, long offset) {
        acknowledgedCount++;
        CommittedOffsets committed = offsets(groupId);
        if (committed.placeOf(partition, offset) == CommittedOffsets.NONE) {
            fail(
                    groupId,
                    "[INV-58] Offset " + offset + " of " + partition + " in group " + groupId
                            + " was acknowledged before it was committed");
        }
        committed.onAcknowledged(partition, offset);
    }

    /** Returns the place of the last acknowledged commit, which a request that is sent now must not go behind. */
    int acknowledgedPlace(String groupId, TopicPartition partition) {
        return offsets(groupId).acknowledgedPlace(partition);
    }

    /** @param least the result of {@link #acknowledgedPlace} when the request was sent */
    void onFetched(String groupId, TopicPartition partition, long offset, int least) {
        int place = offsets(groupId).placeOf(partition, offset);
        if (place < least) {
            fail(
                    groupId,
                    "[INV-58] Group " + groupId + " has lost a committed offset of " + partition + ": it has " + offset
                            + ", which is commit " + place + ", but commit " + least + " was acknowledged");
        }
    }

    /**
     * Returns whether a broker is the coordinator of a group. A former one may not know of its successor yet, and answers
     * from its own state (Kafka's {@code OffsetMetadataManager.fetchOffsets}).
     */
    boolean isCoordinator(int broker, String groupId) {
        return oracle.isCoordinator(broker, OFFSETS_TOPIC, groupId);
    }

    void onUnexpected(int client, String groupId, String what) {
        fail(groupId, "Client " + client + ": " + what);
    }

    void note(int client, String what) {
        world.trace().note(world.nowUs(), client, what, 0, 0);
    }

    private void fail(String groupId, String what) {
        if (isChecked(groupId)) {
            throw new InvariantViolation(what);
        }
    }

    private CommittedOffsets offsets(String groupId) {
        return offsets.computeIfAbsent(groupId, id -> new CommittedOffsets());
    }

    /** Returns whether the coordinator of a group has lost no committed records, so that the invariants hold. */
    boolean isChecked(String groupId) {
        return !oracle.hasLost(oracle.partitionOf(OFFSETS_TOPIC, groupId));
    }

    /** Adds the groups and the share partitions to the subjects of their checks. */
    void count(Map<CheckFamily, CheckFamily.Extent> extents) {
        failoverChecks.keySet().forEach(groupId -> CheckFamily.GROUPS.count(extents, isChecked(groupId)));
        shares.count(extents);
    }

    // --- checks after each event

    @Override
    public void look(SimulatedNode node, HostedPartitions hosted) throws IOException {
        for (HostedPartition replica : hosted.partitions()) {
            String topic = replica.topicPartition().topic();
            // A leader may commit and lose its directory in one task.
            if (!(replica.isLeader() || replica.isOffline()) || oracle.hasLost(replica.topicPartition())) {
                continue;
            }
            if (topic.equals(OFFSETS_TOPIC)) {
                groupRecords.read(replica);
                checkFailover(node, replica);
            } else if (topic.equals(SHARE_TOPIC)) {
                shareRecords.read(replica);
            }
        }
    }

    private void checkFailover(SimulatedNode node, HostedPartition leader) {
        TopicImage topic = oracle.decided().topics().topic(OFFSETS_TOPIC);
        if (topic == null || leader.isOffline()) {
            return;
        }
        int count = topic.partitions().size();
        failoverChecks.forEach((groupId, check) -> {
            if (CoordinatorPartition.of(groupId, count)
                    == leader.topicPartition().partition()) {
                check.look(node, leader);
            }
        });
    }

    private final class GroupRecords implements CommittedRecords.Listener {
        @Override
        public void onRecord(CoordinatorRecord record) {
            ApiMessage key = record.key();
            ApiMessage value = record.value();
            switch (key) {
                case OffsetCommitKey offset
                when value instanceof OffsetCommitValue committed -> onOffset(offset, committed);
                case GroupMetadataKey group -> onGeneration(group.group(), (GroupMetadataValue) value);
                case ConsumerGroupMetadataKey group -> {
                    if (value instanceof ConsumerGroupMetadataValue epoch) {
                        model(group.groupId()).onEpoch(epoch.epoch());
                    } else {
                        ConsumerGroupModel old = consumerGroups.remove(group.groupId());
                        if (old != null && !old.wasEmpty()) {
                            // A downgrade hands the assignment on, so it excuses no later commit.
                            everOwned.remove(group.groupId());
                        }
                        onRemoved(group.groupId(), old == null || old.wasEmpty());
                    }
                }
                case ConsumerGroupTargetAssignmentMetadataKey group
                when value instanceof ConsumerGroupTargetAssignmentMetadataValue target ->
                    model(group.groupId()).onTargetEpoch(target.assignmentEpoch());
                case ConsumerGroupCurrentMemberAssignmentKey member -> {
                    ConsumerGroupModel group =
                            value == null ? consumerGroups.get(member.groupId()) : model(member.groupId());
                    if (group != null) {
                        group.onMember(member.memberId(), (ConsumerGroupCurrentMemberAssignmentValue) value);
                    }
                }
                default -> onStreamsRecord(key, value);
            }
        }

        private void onStreamsRecord(ApiMessage key, @Nullable ApiMessage value) {
            if (key instanceof StreamsGroupMetadataKey group) {
                if (value instanceof StreamsGroupMetadataValue epoch) {
                    model(group.groupId()).onStreamsEpoch(epoch.epoch());
                } else {
                    consumerGroups.remove(group.groupId());
                    onRemoved(group.groupId(), true);
                }
            } else if (key instanceof StreamsGroupTargetAssignmentMetadataKey group
                    && value instanceof StreamsGroupTargetAssignmentMetadataValue target) {
                model(group.groupId()).onTargetEpoch(target.assignmentEpoch());
            } else if (key instanceof StreamsGroupCurrentMemberAssignmentKey member) {
                model(member.groupId()).onMember(member.memberId(), (StreamsGroupCurrentMemberAssignmentValue) value);
            }
        }

        private ConsumerGroupModel model(String groupId) {
            return consumerGroups.computeIfAbsent(
                    groupId, id -> new ConsumerGroupModel(id, everOwned.computeIfAbsent(id, none -> new HashSet<>())));
        }

        private void onGeneration(String groupId, @Nullable GroupMetadataValue value) {
            if (value == null) {
                ClassicGroupModel old = classicGroups.remove(groupId);
                onRemoved(groupId, old == null || old.isEmpty());
            } else {
                classicGroups.computeIfAbsent(groupId, ClassicGroupModel::new).onGeneration(value);
            }
        }

        private void onRemoved(String groupId, boolean wasEmpty) {
            if (wasEmpty) {
                beginnings.merge(groupId, 1, Integer::sum);
            }
        }

        /** The metadata of each commit names its member and epoch, see {@link CommittingMember}. */
        private void onOffset(OffsetCommitKey key, OffsetCommitValue value) {
            TopicPartition partition = new TopicPartition(key.topic(), key.partition());
            offsets(key.group()).onLogged(partition, value.offset());
            int at = value.metadata().lastIndexOf('@');
            String memberId = value.metadata().substring(0, at);
            int epoch = Integer.parseInt(value.metadata().substring(at + 1));
            ConsumerGroupModel consumers = consumerGroups.get(key.group());
            ClassicGroupModel classic = classicGroups.get(key.group());
            if (consumers != null) {
                TopicImage topic = oracle.decided().topics().topic(key.topic());
                consumers.checkCommit(memberId, epoch, topic, key.partition());
            } else if (classic != null) {
                classic.checkCommit(memberId, epoch);
            }
        }

        @Override
        public void onBatchEnd() {
            consumerGroups.values().forEach(ConsumerGroupModel::check);
        }
    }

    String summary() {
        return acknowledgedCount + " acknowledged offsets, " + shares.acceptedCount()
                + " records accepted by share groups";
    }
}
