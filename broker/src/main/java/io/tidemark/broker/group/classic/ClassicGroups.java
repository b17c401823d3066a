package io.tidemark.broker.group.classic;

import io.tidemark.broker.coordinator.Answer;
import io.tidemark.broker.coordinator.Answer.ResponseCallback;
import io.tidemark.broker.group.classic.ClassicDeadline.JoinPhase;
import io.tidemark.broker.group.classic.ClassicDeadline.PendingJoin;
import io.tidemark.broker.group.classic.ClassicDeadline.Session;
import io.tidemark.broker.group.classic.ClassicDeadline.SyncPhase;
import io.tidemark.broker.group.shared.Caller;
import io.tidemark.broker.group.shared.ClockLeaps;
import io.tidemark.broker.group.shared.Connection;
import io.tidemark.broker.group.shared.Deadlines;
import io.tidemark.broker.group.shared.Deadlines.Due;
import io.tidemark.broker.group.shared.Group;
import io.tidemark.broker.group.shared.GroupDeadline;
import io.tidemark.broker.group.shared.GroupSettings;
import io.tidemark.broker.group.shared.Groups;
import io.tidemark.broker.group.shared.MigratingGroup;
import io.tidemark.broker.group.shared.ResultBuilder;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.group.GroupMetadataValue;
import io.tidemark.broker.protocol.message.DescribeGroupsResponse.DescribedGroup;
import io.tidemark.broker.protocol.message.HeartbeatRequest;
import io.tidemark.broker.protocol.message.JoinGroupRequest;
import io.tidemark.broker.protocol.message.JoinGroupResponse;
import io.tidemark.broker.protocol.message.LeaveGroupRequest;
import io.tidemark.broker.protocol.message.LeaveGroupResponse;
import io.tidemark.broker.protocol.message.SyncGroupRequest;
import io.tidemark.broker.protocol.message.SyncGroupResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Handles the requests, records and timeouts of the classic groups of a shard. */
public final class ClassicGroups {
    private final GroupSettings settings;
    private final Groups groups;
    private final Deadlines<GroupDeadline> deadlines;
    private final ExpiryRules expiryRules;
    private final Rebalances rebalances;
    private final JoinRules joinRules;
    private final SyncRules syncRules;
    private final LeaveRules leaveRules;
    private final ClassicReplay replay;
    private final UnloggedChange unlogged = new UnloggedChange();

    /**
     * @param groups all groups of the shard
     * @param deadlines all timeouts of the shard
     * @param random the source for new member ids
     */
    public ClassicGroups(
            GroupSettings settings, Groups groups, Deadlines<GroupDeadline> deadlines, RandomGenerator random) {
        this.settings = settings;
        this.groups = groups;
        this.deadlines = deadlines;
        this.expiryRules = new ExpiryRules(groups);
        this.rebalances = new Rebalances(settings, deadlines);
        this.joinRules = new JoinRules(settings, deadlines, rebalances, unlogged, random);
        this.syncRules = new SyncRules(rebalances, unlogged);
        this.leaveRules = new LeaveRules(deadlines, rebalances);
        this.replay = new ClassicReplay(groups, rebalances);
    }

    /** Creates a group without members. */
    public static Group emptyGroup(String groupId, long nowMs) {
        return new ClassicGroup(groupId, nowMs);
    }

    // ---- requests

    /** Validates a request without looking at the group. */
    public ErrorCode check(JoinGroupRequest request) {
        return joinRules.check(request);
    }

    public void join(
            JoinGroupRequest request,
            Caller caller,
            ResponseCallback<JoinGroupResponse> callback,
            ResultBuilder builder) {
        ErrorCode fault = joinRules.check(request);
        ClassicGroup group = find(request.groupId());
        boolean isNewGroup =
                groups.find(request.groupId()) == null && request.memberId().isEmpty();
        if (fault == ErrorCode.NONE && group == null && !isNewGroup) {
            fault = ErrorCode.UNKNOWN_MEMBER_ID;
        }
        if (fault != ErrorCode.NONE) {
            String memberId = request.memberId();
            builder.answer(callback, JoinAnswers.joinError(fault, memberId), e -> JoinAnswers.joinError(e, memberId));
            return;
        }
        JoinRules.Join join = new JoinRules.Join(request, caller, callback);
        if (group == null) {
            joinNewGroup(join, builder);
        } else {
            joinRules.join(group, join, builder);
        }
    }

    private void joinNewGroup(JoinRules.Join join, ResultBuilder builder) {
        ClassicGroup group = new ClassicGroup(join.request().groupId(), builder.nowMs());
        groups.put(group);
        joinRules.join(group, join, builder);
        builder.record(ClassicRecords.newGroup(group));
        unlogged.undoWith((error, answers) -> {
            group.members().forEach(member -> rebalances.answerJoin(member, JoinAnswers.joinError(error, ""), answers));
            rebalances.forget(group);
            groups.remove(group.id());
        });
    }

    public void sync(SyncGroupRequest request, ResponseCallback<SyncGroupResponse> callback, ResultBuilder builder) {
        ClassicGroup group = find(request.groupId());
        if (group == null) {
            ErrorCode fault = request.groupId().isEmpty() ? ErrorCode.INVALID_GROUP_ID : ErrorCode.UNKNOWN_MEMBER_ID;
            builder.answer(callback, JoinAnswers.syncError(fault), JoinAnswers::syncError);
        } else {
            syncRules.sync(group, request, callback, builder);
        }
    }

    public ErrorCode heartbeat(HeartbeatRequest request, Connection connection, long nowMs) {
        if (request.groupId().isEmpty()) {
            return ErrorCode.INVALID_GROUP_ID;
        }
        ClassicGroup group = find(request.groupId());
        return group == null ? ErrorCode.UNKNOWN_MEMBER_ID : syncRules.heartbeat(group, request, connection, nowMs);
    }

    public LeaveGroupResponse leave(LeaveGroupRequest request, ResultBuilder builder) {
        if (request.groupId().isEmpty()) {
            return new LeaveGroupResponse().setErrorCode(ErrorCode.INVALID_GROUP_ID.code());
        }
        ClassicGroup group = find(request.groupId());
        return group == null ? LeaveRules.unknownGroup(request) : leaveRules.leave(group, request, builder);
    }

    // ---- groups that change between the classic and the consumer protocol

    /** Returns the members of a group that is to become a consumer group. */
    public MigratingGroup membersOf(String groupId) {
        ClassicGroup group = find(groupId);
        if (group == null) {
            throw new IllegalArgumentException("Group [" + groupId + "] is not a classic group");
        }
        List<MigratingGroup.Member> members = new ArrayList<>();
        for (Member member : group.members()) {
            members.add(new MigratingGroup.Member(
                    member.id(),
                    member.instanceId(),
                    member.clientId(),
                    member.clientHost(),
                    member.rebalanceTimeoutMs(),
                    member.sessionTimeoutMs(),
                    member.protocols(),
                    member.assignment()));
        }
        return new MigratingGroup(groupId, group.generation(), members);
    }

    /** Tells the waiting members of a group to rejoin, because it becomes a consumer group. */
    public void release(String groupId, ResultBuilder builder) {
        with(
                groupId,
                group -> group.members().forEach(member -> {
                    rebalances.answerJoin(
                            member, JoinAnswers.joinError(ErrorCode.REBALANCE_IN_PROGRESS, member.id()), builder);
                    rebalances.answerSync(member, JoinAnswers.syncError(ErrorCode.REBALANCE_IN_PROGRESS), builder);
                }));
    }

    /** Writes the record of a group that was a consumer group, and starts a rebalance if {@code mustRebalance}. */
    public void adopt(MigratingGroup group, boolean mustRebalance, ResultBuilder builder) {
        builder.record(ClassicRecords.migrated(group, mustRebalance, builder.nowMs()));
        if (mustRebalance) {
            deadlines.set(new ClassicDeadline.Migrated(group.groupId()), builder.nowMs(), 0);
        }
    }

    public DescribedGroup describe(String groupId, short apiVersion) {
        return ClassicViews.describe(groupId, find(groupId), apiVersion);
    }

    /** Renews the session of a member that has committed offsets. */
    public void onCommit(String groupId, String memberId, long nowMs) {
        ClassicGroup group = find(groupId);
        Member member = group == null ? null : group.member(memberId);
        if (group != null && member != null) {
            rebalances.renewSession(group, member, nowMs);
        }
    }

    private @Nullable ClassicGroup find(String groupId) {
        return groups.find(groupId, ClassicGroup.class);
    }

    // ---- the shard

    /**
     * Applies the record of a group.
     *
     * @param value null for a tombstone
     */
    public void replay(String groupId, @Nullable GroupMetadataValue value) {
        unlogged.onLogged();
        replay.replay(groupId, value);
    }

    /**
     * Undoes what the last request has changed ahead of its record.
     *
     * @return answers to requests that were waiting and now fail
     */
    public List<Answer<?>> onAppendFailed(ErrorCode error) {
        return unlogged.onRefused(error);
    }

    /** Begins the sessions of all members when the shard is loaded. */
    public void onLoaded(long nowMs) {
        replay.onLoaded().forEach(groupId -> deadlines.set(new ClassicDeadline.Migrated(groupId), nowMs, 0));
        for (ClassicGroup group : groups.all(ClassicGroup.class)) {
            group.members().forEach(member -> rebalances.renewSession(group, member, nowMs));
            if (group.size() > settings.maxSize()) {
                rebalances.prepare(group, new ResultBuilder(nowMs));
            }
        }
    }

    /** Answers all waiting requests when the shard is discarded. */
    public void onUnloaded(ResultBuilder builder) {
        for (ClassicGroup group : groups.all(ClassicGroup.class)) {
            for (Member member : group.members()) {
                rebalances.answerJoin(member, JoinAnswers.joinError(ErrorCode.NOT_COORDINATOR, member.id()), builder);
                rebalances.answerSync(member, JoinAnswers.syncError(ErrorCode.NOT_COORDINATOR), builder);
            }
        }
    }

    /**
     * Handles a timeout of a classic group.
     *
     * @return false if the timeout was postponed, because it is due only by a leap of the clock
     */
    public boolean onDeadline(Due<GroupDeadline> due, ResultBuilder builder) {
        if (!expiryRules.isOver(due)) {
            deadlines.postpone(due, builder.nowMs(), ClockLeaps.LOOK_AGAIN_MS);
            return false;
        }
        if (due.key() instanceof JoinPhase join) {
            with(join.groupId(), group -> rebalances.onJoinPhaseOver(group, builder));
        } else if (due.key() instanceof SyncPhase sync) {
            with(sync.groupId(), group -> rebalances.onSyncPhaseOver(group, builder));
        } else if (due.key() instanceof Session session) {
            with(session.groupId(), group -> rebalances.onSessionOver(group, session.memberId(), builder));
        } else if (due.key() instanceof ClassicDeadline.Migrated migrated) {
            with(migrated.groupId(), group -> rebalances.prepareOrComplete(group, builder));
        } else if (due.key() instanceof PendingJoin pending) {
            with(pending.groupId(), group -> rebalances.onPendingJoinOver(group, pending.memberId(), builder));
        }
        return true;
    }

    private void with(String groupId, Consumer<ClassicGroup> action) {
        ClassicGroup group = find(groupId);
        if (group != null) {
            action.accept(group);
        }
    }
}
