package io.tidemark.broker.group;

import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.coordinator.Answer;
import io.tidemark.broker.coordinator.Answer.ResponseCallback;
import io.tidemark.broker.coordinator.CommandResult;
import io.tidemark.broker.coordinator.CoordinatorRecord;
import io.tidemark.broker.coordinator.CoordinatorShard;
import io.tidemark.broker.group.assignment.SubscribedTopics;
import io.tidemark.broker.group.classic.ClassicDeadline;
import io.tidemark.broker.group.classic.ClassicGroups;
import io.tidemark.broker.group.consumer.ConsumerDeadline;
import io.tidemark.broker.group.consumer.ConsumerGroups;
import io.tidemark.broker.group.consumer.ConsumerSettings;
import io.tidemark.broker.group.offset.Offsets;
import io.tidemark.broker.group.share.ShareGroupPartitions;
import io.tidemark.broker.group.share.ShareGroups;
import io.tidemark.broker.group.share.ShareSettings;
import io.tidemark.broker.group.share.StateInitialization;
import io.tidemark.broker.group.shared.Caller;
import io.tidemark.broker.group.shared.Connection;
import io.tidemark.broker.group.shared.Deadlines;
import io.tidemark.broker.group.shared.Deadlines.Due;
import io.tidemark.broker.group.shared.Group;
import io.tidemark.broker.group.shared.GroupDeadline;
import io.tidemark.broker.group.shared.GroupSettings;
import io.tidemark.broker.group.shared.Groups;
import io.tidemark.broker.group.shared.Rejection;
import io.tidemark.broker.group.shared.ResultBuilder;
import io.tidemark.broker.group.shared.Sessions;
import io.tidemark.broker.group.shared.Sessions.ConnectionCheck;
import io.tidemark.broker.group.shared.Sessions.SessionEnd;
import io.tidemark.broker.group.streams.StreamsDeadline;
import io.tidemark.broker.group.streams.StreamsGroups;
import io.tidemark.broker.group.streams.StreamsHeartbeat;
import io.tidemark.broker.group.streams.StreamsSettings;
import io.tidemark.broker.metadata.MetadataDelta;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.TopicImage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.group.GroupMetadataKey;
import io.tidemark.broker.protocol.group.GroupMetadataValue;
import io.tidemark.broker.protocol.message.ConsumerGroupDescribeResponse;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatResponse;
import io.tidemark.broker.protocol.message.DeleteGroupsResponse.DeletableGroupResult;
import io.tidemark.broker.protocol.message.DescribeGroupsResponse.DescribedGroup;
import io.tidemark.broker.protocol.message.HeartbeatRequest;
import io.tidemark.broker.protocol.message.JoinGroupRequest;
import io.tidemark.broker.protocol.message.JoinGroupResponse;
import io.tidemark.broker.protocol.message.LeaveGroupRequest;
import io.tidemark.broker.protocol.message.LeaveGroupResponse;
import io.tidemark.broker.protocol.message.ListGroupsRequest;
import io.tidemark.broker.protocol.message.ListGroupsResponse.ListedGroup;
import io.tidemark.broker.protocol.message.OffsetCommitRequest;
import io.tidemark.broker.protocol.message.OffsetCommitResponse;
import io.tidemark.broker.protocol.message.OffsetDeleteRequest;
import io.tidemark.broker.protocol.message.OffsetDeleteResponse;
import io.tidemark.broker.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.tidemark.broker.protocol.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.tidemark.broker.protocol.message.ShareGroupDescribeResponse;
import io.tidemark.broker.protocol.message.ShareGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.ShareGroupHeartbeatResponse;
import io.tidemark.broker.protocol.message.StreamsGroupDescribeResponse;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatResponse;
import io.tidemark.broker.protocol.message.SyncGroupRequest;
import io.tidemark.broker.protocol.message.SyncGroupResponse;
import io.tidemark.broker.protocol.message.TxnOffsetCommitRequest;
import io.tidemark.broker.protocol.message.TxnOffsetCommitResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The group coordinator for the groups and offsets of one partition of {@code __consumer_offsets}. It passes each
 * request, record and timeout to the package of its type of group, or to that of the offsets.
 *
 * <p>Request methods return records and answers. Offsets, assignments and the deletion of groups take effect only in
 * {@link #replay}. The members and the generation of a classic group change at once, as in Kafka: most of these changes
 * are logged only with the next assignment. {@link #onAppendFailed} undoes those whose own record the log has refused.
 */
public final class GroupCoordinator implements CoordinatorShard {
    private final GroupSettings settings;
    private final Deadlines<GroupDeadline> deadlines = new Deadlines<>();
    private final Groups groups = new Groups(ClassicGroups::emptyGroup);
    private final Sessions sessions = new Sessions(deadlines);
    private final SubscribedTopics topics = new SubscribedTopics();
    private final ClassicGroups classicGroups;
    private final ShareGroups shareGroups;
    private final ConsumerGroups consumerGroups;
    private final StreamsGroups streamsGroups;
    private final ConsumerRequests consumers;
    private final Offsets offsets;

    /** The next check for expired offsets. */
    private record OffsetExpiryCheck() implements GroupDeadline {}

    /**
     * @param values the configuration of the node
     * @param random the source for new member ids; seeded by the node
     */
    public GroupCoordinator(ConfigValues values, Assignors assignors, RandomGenerator random) {
        this.settings = GroupSettings.of(values);
        this.classicGroups = new ClassicGroups(settings, groups, deadlines, random);
        this.shareGroups =
                new ShareGroups(new ShareSettings(values, assignors.share(), topics), groups, topics, sessions);
        this.consumerGroups = new ConsumerGroups(
                new ConsumerSettings(values, assignors.consumer(), topics),
                topics,
                groups,
                deadlines,
                sessions,
                new GroupMigration(classicGroups),
                random);
        this.streamsGroups =
                new StreamsGroups(new StreamsSettings(values, topics), topics, groups, deadlines, sessions);
        this.consumers = new ConsumerRequests(groups, classicGroups, consumerGroups);
        this.offsets = new Offsets(settings, groups, classicGroups::onCommit);
    }

    // ---- membership

    /** Handles JoinGroup. The callback is called at once, or when all members have joined the rebalance. */
    public CommandResult<CoordinatorRecord, List<Answer<?>>> join(
            JoinGroupRequest request, Caller caller, ResponseCallback<JoinGroupResponse> callback, long nowMs) {
        ResultBuilder builder = new ResultBuilder(nowMs);
        consumers.join(request, caller, callback, builder);
        return builder.result();
    }

    /** Handles SyncGroup. The callback is called at once, or when the group's leader has sent the assignment. */
    public CommandResult<CoordinatorRecord, List<Answer<?>>> sync(
            SyncGroupRequest request, ResponseCallback<SyncGroupResponse> callback, long nowMs) {
        ResultBuilder builder = new ResultBuilder(nowMs);
        consumers.sync(request, callback, builder);
        return builder.result();
    }

    /** Handles Heartbeat. Changes no logged state. */
    public ErrorCode heartbeat(HeartbeatRequest request, Connection connection, long nowMs) {
        return consumers.heartbeat(request, connection, nowMs);
    }

    /**
     * Handles LeaveGroup.
     *
     * @param request the request in the form of version 3 and later, which has a list of members
     */
    public CommandResult<CoordinatorRecord, List<Answer<?>>> leave(
            LeaveGroupRequest request, ResponseCallback<LeaveGroupResponse> callback, long nowMs) {
        ResultBuilder builder = new ResultBuilder(nowMs);
        consumers.leave(request, callback, builder);
        return builder.result();
    }

    /** Handles ConsumerGroupHeartbeat (KIP-848). */
    public CommandResult<CoordinatorRecord, List<Answer<?>>> heartbeat(
            ConsumerGroupHeartbeatRequest request,
            Caller caller,
            ResponseCallback<ConsumerGroupHeartbeatResponse> callback,
            long nowMs) {
        ResultBuilder builder = new ResultBuilder(nowMs);
        consumers.heartbeat(request, caller, callback, builder);
        return builder.result();
    }

    // ---- share groups

    /** Handles ShareGroupHeartbeat: a member joins a share group, stays in it or leaves it. */
    public CommandResult<CoordinatorRecord, ShareGroupHeartbeatResponse> shareHeartbeat(
            ShareGroupHeartbeatRequest request, Caller caller, long nowMs) {
        ResultBuilder builder = new ResultBuilder(nowMs);
        try {
            return builder.result(shareGroups.heartbeat(request, caller, builder));
        } catch (Rejection rejection) {
            return new ResultBuilder(nowMs)
                    .result(new ShareGroupHeartbeatResponse()
                            .setErrorCode(rejection.error().code())
                            .setErrorMessage(rejection.message()));
        }
    }

    /** Returns the requests for the states of share partitions since the last call, in order. */
    public List<StateInitialization> takeInitializations() {
        return shareGroups.takeInitializations();
    }

    /** Records which states of share partitions were created. Replies with their number. */
    public CommandResult<CoordinatorRecord, Integer> onInitialized(
            String groupId,
            List<StateInitialization.Partition> done,
            List<StateInitialization.Partition> failed,
            long nowMs) {
        ResultBuilder builder = new ResultBuilder(nowMs);
        shareGroups.onInitialized(groupId, done, failed, builder);
        return builder.result(done.size());
    }

    /** Returns whether there is a group with this id that is not a share group. */
    public boolean isNoShareGroup(String groupId) {
        return shareGroups.isOfOtherType(groupId);
    }

    /** Returns the partitions that a share group reads; empty if there is no such share group. */
    public Optional<ShareGroupPartitions> sharePartitionsOf(String groupId) {
        return shareGroups.partitionsOf(groupId);
    }

    /**
     * Records that an admin client has set or deleted the states of a topic's partitions.
     *
     * @param partitions the partitions whose states were created; empty if all states of the topic were deleted
     */
    public CommandResult<CoordinatorRecord, ErrorCode> onShareStatesChanged(
            String groupId, TopicImage topic, Collection<Integer> partitions, long nowMs) {
        ResultBuilder builder = new ResultBuilder(nowMs);
        return builder.result(shareGroups.onStatesChanged(groupId, topic, partitions, builder));
    }

    // ---- streams groups

    /** Handles StreamsGroupHeartbeat (KIP-1071). The caller has to create the missing topics. */
    public CommandResult<CoordinatorRecord, StreamsHeartbeat> streamsHeartbeat(
            StreamsGroupHeartbeatRequest request, Caller caller, long nowMs) {
        ResultBuilder builder = new ResultBuilder(nowMs);
        try {
            return builder.result(streamsGroups.heartbeat(request, caller, builder));
        } catch (Rejection rejection) {
            StreamsGroupHeartbeatResponse response = new StreamsGroupHeartbeatResponse()
                    .setErrorCode(rejection.error().code())
                    .setErrorMessage(rejection.message());
            return new ResultBuilder(nowMs).result(new StreamsHeartbeat(response, List.of()));
        }
    }

    // ---- offsets

    /**
     * Handles OffsetCommit.
     *
     * @param request the request with the names of its topics, and their ids if known; all topics must exist
     */
    public CommandResult<CoordinatorRecord, OffsetCommitResponse> commitOffsets(
            OffsetCommitRequest request, short apiVersion, long nowMs) {
        return offsets.commit(request, apiVersion, nowMs);
    }

    /**
     * Handles one group of an OffsetFetch request.
     *
     * @param request the request with the names of its topics, and their ids if the client has sent them; null topics for all offsets
     * @param requireStable true to report offsets that an open transaction may change as unstable (KIP-447). The result
     *     then includes offsets above the high watermark, so the caller has to wait until they are committed
     */
    public OffsetFetchResponseGroup fetchOffsets(OffsetFetchRequestGroup request, boolean requireStable) {
        return offsets.fetch(request, requireStable);
    }

    /**
     * Handles TxnOffsetCommit. The caller has to write the returned records as part of the transaction.
     *
     * @param request the request with the names of its topics, and their ids if known; all topics must exist
     */
    public CommandResult<CoordinatorRecord, TxnOffsetCommitResponse> commitOffsetsInTransaction(
            TxnOffsetCommitRequest request, short apiVersion, long nowMs) {
        return offsets.commitInTransaction(request, apiVersion, nowMs);
    }

    /**
     * Handles OffsetDelete.
     *
     * @param request the request; all its topics must exist
     */
    public CommandResult<CoordinatorRecord, OffsetDeleteResponse> deleteOffsets(
            OffsetDeleteRequest request, long nowMs) {
        return offsets.delete(request, nowMs);
    }

    // ---- groups as a whole

    public ShareGroupDescribeResponse.DescribedGroup describeShareGroup(String groupId) {
        return shareGroups.describe(groupId);
    }

    public DescribedGroup describe(String groupId, short apiVersion) {
        return classicGroups.describe(groupId, apiVersion);
    }

    /** Handles one group of a ConsumerGroupDescribe request. */
    public ConsumerGroupDescribeResponse.DescribedGroup describeConsumerGroup(String groupId) {
        return consumerGroups.describe(groupId);
    }

    /** Handles one group of a StreamsGroupDescribe request. */
    public StreamsGroupDescribeResponse.DescribedGroup describeStreamsGroup(String groupId) {
        return streamsGroups.describe(groupId);
    }

    public List<ListedGroup> list(ListGroupsRequest request) {
        return GroupViews.list(groups.all(), request);
    }

    /** Deletes a group that has no members, with its offsets. */
    public CommandResult<CoordinatorRecord, DeletableGroupResult> deleteGroup(String groupId, long nowMs) {
        ResultBuilder builder = new ResultBuilder(nowMs);
        Group group = groups.find(groupId);
        ErrorCode outcome = ErrorCode.NONE;
        if (group == null || group.isDead()) {
            outcome = ErrorCode.GROUP_ID_NOT_FOUND;
        } else if (!group.isEmpty()) {
            outcome = ErrorCode.NON_EMPTY_GROUP;
        } else {
            offsets.deleteGroup(group, builder);
        }
        return builder.result(new DeletableGroupResult().setGroupId(groupId).setErrorCode(outcome.code()));
    }

    // ---- the shard

    @Override
    public void replay(long offset, CoordinatorRecord record) {
        consumers.onLogged();
        if (record.key() instanceof GroupMetadataKey key) {
            classicGroups.replay(key.group(), (GroupMetadataValue) record.value());
        } else if (!consumerGroups.replay(record) && !shareGroups.replay(record) && !streamsGroups.replay(record)) {
            offsets.replay(offset, record);
        }
    }

    @Override
    public List<Answer<?>> onAppendFailed(ErrorCode error) {
        List<Answer<?>> answers = classicGroups.onAppendFailed(error);
        consumers.onRefused();
        return answers;
    }

    @Override
    public void replayInTransaction(long offset, long producerId, CoordinatorRecord record) {
        offsets.replayInTransaction(offset, producerId, record);
    }

    @Override
    public void endTransaction(long offset, long producerId, boolean commit) {
        offsets.endTransaction(offset, producerId, commit);
    }

    @Override
    public void onCommitted(long endOffset) {
        offsets.onCommitted(endOffset);
    }

    @Override
    public void onLoaded(long nowMs) {
        classicGroups.onLoaded(nowMs);
        shareGroups.onLoaded(nowMs);
        consumerGroups.onLoaded(nowMs);
        streamsGroups.onLoaded(nowMs);
        checkExpiryIn(settings.offsetsRetentionCheckIntervalMs(), nowMs);
    }

    /** Deletes the offsets of deleted topics. Groups see changed topics with the next heartbeat of a member. */
    @Override
    public List<CoordinatorRecord> onMetadata(MetadataDelta delta, MetadataImage image) {
        topics.onMetadata(delta, image);
        List<CoordinatorRecord> records = new ArrayList<>(offsets.onTopicsDeleted(delta.deletedTopics()));
        records.addAll(shareGroups.onTopicsDeleted(delta.deletedTopics()));
        return records;
    }

    @Override
    public List<Answer<?>> onUnloaded() {
        ResultBuilder builder = new ResultBuilder(0);
        classicGroups.onUnloaded(builder);
        return builder.result().reply();
    }

    @Override
    public long nextDeadlineMs() {
        return deadlines.nextMs();
    }

    @Override
    public CommandResult<CoordinatorRecord, List<Answer<?>>> onDeadline(long nowMs) {
        // One at a time: the records of each must be in the log before the next decides.
        Due<GroupDeadline> due = deadlines.pollDue(nowMs);
        if (due == null) {
            return CommandResult.of(List.of());
        }
        ResultBuilder builder = new ResultBuilder(nowMs, due.dueMs());
        switch (due.key()) {
            case ClassicDeadline deadline -> {
                boolean isOver = classicGroups.onDeadline(due, builder);
                boolean hasLeapt = due.dueMs() < nowMs - settings.offsetsRetentionCheckIntervalMs();
                if (isOver && hasLeapt && deadline instanceof ClassicDeadline.Session) {
                    // The clock has leapt past the end of the session, and maybe past the retention of the group's
                    // offsets
                    // too.
                    checkExpiryIn(0, nowMs);
                }
            }
            case SessionEnd _, ConnectionCheck _ -> {
                SessionEnd over = sessions.onDeadline(due, nowMs);
                if (over != null) {
                    consumerGroups.onSessionOver(over.groupId(), over.memberId(), builder);
                    shareGroups.onSessionOver(over.groupId(), over.memberId(), builder);
                    streamsGroups.onSessionOver(over.groupId(), over.memberId(), builder);
                }
            }
            case ConsumerDeadline _ -> consumerGroups.onDeadline(due, builder);
            case StreamsDeadline _ -> streamsGroups.onDeadline(due, builder);
            default -> {
                offsets.expire(builder);
                checkExpiryIn(settings.offsetsRetentionCheckIntervalMs(), nowMs);
            }
        }
        return builder.result();
    }

    @Override
    public void onClockLeap(long leapMs) {
        deadlines.onClockLeap(leapMs);
    }

    @Override
    public void onClockPush(long nowMs) {
        checkExpiryIn(0, nowMs);
    }

    private void checkExpiryIn(long delayMs, long nowMs) {
        deadlines.set(new OffsetExpiryCheck(), nowMs, delayMs);
    }
}
