package io.tidemark.broker.group.share;

import io.tidemark.broker.coordinator.CoordinatorRecord;
import io.tidemark.broker.group.assignment.Assignment;
import io.tidemark.broker.group.assignment.SubscribedTopics;
import io.tidemark.broker.group.shared.Caller;
import io.tidemark.broker.group.shared.Group;
import io.tidemark.broker.group.shared.Groups;
import io.tidemark.broker.group.shared.ResultBuilder;
import io.tidemark.broker.group.shared.Sessions;
import io.tidemark.broker.metadata.TopicImage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ShareGroupDescribeResponse.DescribedGroup;
import io.tidemark.broker.protocol.message.ShareGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.ShareGroupHeartbeatResponse;
import io.tidemark.broker.types.Uuid;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Handles the requests, records and timeouts of the share groups of a shard (KIP-932). */
public final class ShareGroups {
    private final ShareSettings settings;
    private final Groups groups;
    private final SubscribedTopics topics;
    private final Sessions sessions;
    private final ShareReplay replay;
    private final Initializations initializations = new Initializations();

    /** @param groups all groups of the shard */
    public ShareGroups(ShareSettings settings, Groups groups, SubscribedTopics topics, Sessions sessions) {
        this.settings = settings;
        this.groups = groups;
        this.topics = topics;
        this.sessions = sessions;
        this.replay = new ShareReplay(groups);
    }

    // ---- requests

    public ShareGroupHeartbeatResponse heartbeat(
            ShareGroupHeartbeatRequest request, Caller caller, ResultBuilder builder) {
        ErrorCode invalid = HeartbeatRules.check(request);
        if (invalid != ErrorCode.NONE) {
            return refused(invalid);
        }
        Group known = groups.find(request.groupId());
        ShareGroup group = groups.find(request.groupId(), ShareGroup.class);
        if (group == null && (known != null || request.memberEpoch() != HeartbeatRules.JOIN_EPOCH)) {
            return refused(ErrorCode.GROUP_ID_NOT_FOUND);
        }
        // A new group is stored when its records are replayed.
        ShareGroup joined = group == null ? new ShareGroup(request.groupId()) : group;
        ErrorCode fault = HeartbeatRules.checkMember(joined, request, settings.maxSize());
        if (fault != ErrorCode.NONE) {
            return refused(fault);
        }
        Heartbeat heartbeat = new Heartbeat(joined, settings, topics, builder);
        if (request.memberEpoch() == HeartbeatRules.LEAVE_EPOCH) {
            heartbeat.remove(request.memberId());
            sessions.end(joined.id(), request.memberId());
            return new ShareGroupHeartbeatResponse()
                    .setMemberId(request.memberId())
                    .setMemberEpoch(HeartbeatRules.LEAVE_EPOCH);
        }
        return heartbeat(joined, heartbeat, request, caller, builder);
    }

    private ShareGroupHeartbeatResponse heartbeat(
            ShareGroup group,
            Heartbeat heartbeat,
            ShareGroupHeartbeatRequest request,
            Caller caller,
            ResultBuilder builder) {
        ShareMember before = group.member(request.memberId());
        ShareMember known = before == null ? ShareMember.unknown(request.memberId()) : before;
        List<String> names = request.subscribedTopicNames();
        ShareMember sent = known.with(
                request.rackId() == null ? known.rackId() : request.rackId(),
                caller.clientId(),
                caller.clientHost(),
                names == null ? known.topics() : new TreeSet<>(names));
        ShareMember after = heartbeat.handle(sent);
        initializations.request(group, heartbeat, settings, topics, builder);
        sessions.renew(group.id(), after.id(), caller.connection(), settings.sessionTerms(group.id()), builder.nowMs());
        boolean isAssignmentNews = request.memberEpoch() == HeartbeatRules.JOIN_EPOCH
                || names != null
                || !after.assigned().equals(known.assigned());
        return new ShareGroupHeartbeatResponse()
                .setMemberId(after.id())
                .setMemberEpoch(after.epoch())
                .setHeartbeatIntervalMs(settings.heartbeatIntervalMs(group.id()))
                .setAssignment(isAssignmentNews ? assignment(after.assigned()) : null);
    }

    private static ShareGroupHeartbeatResponse refused(ErrorCode error) {
        return new ShareGroupHeartbeatResponse().setErrorCode(error.code());
    }

    private static ShareGroupHeartbeatResponse.Assignment assignment(Assignment assigned) {
        ShareGroupHeartbeatResponse.Assignment assignment = new ShareGroupHeartbeatResponse.Assignment();
        assigned.partitions()
                .forEach((topicId, partitions) -> assignment
                        .topicPartitions()
                        .add(new ShareGroupHeartbeatResponse.TopicPartitions()
                                .setTopicId(topicId)
                                .setPartitions(new ArrayList<>(partitions))));
        return assignment;
    }

    public DescribedGroup describe(String groupId) {
        return ShareGroupViews.describe(
                groupId,
                groups.find(groupId, ShareGroup.class),
                settings.assignor().name(),
                topics.image());
    }

    // ---- the states of deliveries

    /** Returns the requests for new states since the last call, in order. */
    public List<StateInitialization> takeInitializations() {
        return initializations.take();
    }

    /** Records which states were created. The next heartbeat requests the others again. */
    public void onInitialized(
            String groupId,
            List<StateInitialization.Partition> done,
            List<StateInitialization.Partition> failed,
            ResultBuilder builder) {
        ShareGroup group = groups.find(groupId, ShareGroup.class);
        if (group != null) {
            initializations.onOutcome(group, done, failed, builder);
        }
    }

    /** Returns whether there is a group with this id that is not a share group. */
    public boolean isOfOtherType(String groupId) {
        return groups.find(groupId) != null && groups.find(groupId, ShareGroup.class) == null;
    }

    /** Returns the partitions that a share group reads; empty if there is no such share group. */
    public Optional<ShareGroupPartitions> partitionsOf(String groupId) {
        ShareGroup group = groups.find(groupId, ShareGroup.class);
        if (group == null) {
            return Optional.empty();
        }
        SortedMap<Uuid, SortedSet<Integer>> partitions = new TreeMap<>();
        group.partitions().initialized().forEach((topicId, topic) -> partitions.put(topicId, topic.partitions()));
        return Optional.of(new ShareGroupPartitions(group.epoch(), group.isEmpty(), partitions));
    }

    /**
     * Records that an admin client has set or deleted the states of a topic's partitions. Creates the group if it does
     * not exist.
     *
     * @param partitions the partitions whose states were created; empty if all states of the topic were deleted
     */
    public ErrorCode onStatesChanged(
            String groupId, TopicImage topic, Collection<Integer> partitions, ResultBuilder builder) {
        ShareGroup known = groups.find(groupId, ShareGroup.class);
        if (known == null && groups.find(groupId) != null) {
            return ErrorCode.GROUP_ID_NOT_FOUND;
        }
        ShareGroup group = known == null ? new ShareGroup(groupId) : known;
        if (known == null) {
            builder.record(ShareGroupRecords.epoch(groupId, group.epoch(), 0));
        }
        builder.record(ShareGroupRecords.partitions(
                groupId,
                partitions.isEmpty()
                        ? group.partitions().withoutTopic(topic.id())
                        : group.partitions().withInitialized(topic.id(), topic.name(), partitions)));
        return ErrorCode.NONE;
    }

    // ---- the shard

    /** Applies a record. Returns false if it does not belong to a share group. */
    public boolean replay(CoordinatorRecord record) {
        return replay.replay(record);
    }

    /** Begins the sessions of all members when the shard is loaded. */
    public void onLoaded(long nowMs) {
        for (ShareGroup group : groups.all(ShareGroup.class)) {
            int timeoutMs = settings.sessionTimeoutMs(group.id());
            group.members().keySet().forEach(memberId -> sessions.begin(group.id(), memberId, timeoutMs, nowMs));
        }
    }

    /** Forgets the partitions of deleted topics. The share coordinators delete their states themselves. */
    public List<CoordinatorRecord> onTopicsDeleted(Collection<TopicImage> deleted) {
        List<CoordinatorRecord> records = new ArrayList<>();
        for (ShareGroup group : groups.all(ShareGroup.class)) {
            SharedPartitions left = group.partitions();
            for (TopicImage topic : deleted) {
                left = left.withoutTopic(topic.id());
            }
            if (!left.equals(group.partitions())) {
                records.add(ShareGroupRecords.partitions(group.id(), left));
            }
        }
        return records;
    }

    /** Removes a member whose session is over. */
    public void onSessionOver(String groupId, String memberId, ResultBuilder builder) {
        ShareGroup group = groups.find(groupId, ShareGroup.class);
        if (group != null && group.member(memberId) != null) {
            sessions.end(groupId, memberId);
            new Heartbeat(group, settings, topics, builder).remove(memberId);
        }
    }
}
