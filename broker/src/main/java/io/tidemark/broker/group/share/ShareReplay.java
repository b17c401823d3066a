package io.tidemark.broker.group.share;

import io.tidemark.broker.coordinator.CoordinatorRecord;
import io.tidemark.broker.group.assignment.Assignment;
import io.tidemark.broker.group.shared.Groups;
import io.tidemark.broker.protocol.group.ShareGroupCurrentMemberAssignmentKey;
import io.tidemark.broker.protocol.group.ShareGroupCurrentMemberAssignmentValue;
import io.tidemark.broker.protocol.group.ShareGroupCurrentMemberAssignmentValue.TopicPartitions;
import io.tidemark.broker.protocol.group.ShareGroupMemberMetadataKey;
import io.tidemark.broker.protocol.group.ShareGroupMemberMetadataValue;
import io.tidemark.broker.protocol.group.ShareGroupMetadataKey;
import io.tidemark.broker.protocol.group.ShareGroupMetadataValue;
import io.tidemark.broker.protocol.group.ShareGroupStatePartitionMetadataKey;
import io.tidemark.broker.protocol.group.ShareGroupStatePartitionMetadataValue;
import io.tidemark.broker.protocol.group.ShareGroupTargetAssignmentMemberKey;
import io.tidemark.broker.protocol.group.ShareGroupTargetAssignmentMemberValue;
import io.tidemark.broker.protocol.group.ShareGroupTargetAssignmentMemberValue.TopicPartition;
import io.tidemark.broker.protocol.group.ShareGroupTargetAssignmentMetadataKey;
import io.tidemark.broker.protocol.group.ShareGroupTargetAssignmentMetadataValue;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Applies the records of share groups. A group exists from the first of its records on, whichever that is in a
 * compacted log, until its epoch's tombstone.
 */
final class ShareReplay {
    private final Groups groups;

    ShareReplay(Groups groups) {
        this.groups = groups;
    }

    /** Applies a record. Returns false if it does not belong to a share group. */
    boolean replay(CoordinatorRecord record) {
        switch (record.key()) {
            case ShareGroupMetadataKey key -> replay(key, (ShareGroupMetadataValue) record.value());
            case ShareGroupMemberMetadataKey key -> replay(key, (ShareGroupMemberMetadataValue) record.value());
            case ShareGroupCurrentMemberAssignmentKey key ->
                replay(key, (ShareGroupCurrentMemberAssignmentValue) record.value());
            case ShareGroupTargetAssignmentMetadataKey key ->
                replay(key, (ShareGroupTargetAssignmentMetadataValue) record.value());
            case ShareGroupTargetAssignmentMemberKey key ->
                replay(key, (ShareGroupTargetAssignmentMemberValue) record.value());
            case ShareGroupStatePartitionMetadataKey key ->
                replay(key, (ShareGroupStatePartitionMetadataValue) record.value());
            default -> {
                return false;
            }
        }
        return true;
    }

    private void replay(ShareGroupMetadataKey key, @Nullable ShareGroupMetadataValue value) {
        if (value != null) {
            group(key.groupId()).replayEpoch(value.epoch(), value.metadataHash());
        } else if (groups.find(key.groupId(), ShareGroup.class) != null) {
            groups.remove(key.groupId());
        }
    }

    private void replay(ShareGroupMemberMetadataKey key, @Nullable ShareGroupMemberMetadataValue value) {
        if (value != null) {
            ShareGroup group = group(key.groupId());
            group.replayMember(member(group, key.memberId())
                    .with(
                            value.rackId(),
                            value.clientId(),
                            value.clientHost(),
                            new TreeSet<>(value.subscribedTopicNames())));
            return;
        }
        ShareGroup group = groups.find(key.groupId(), ShareGroup.class);
        if (group != null) {
            group.removeMember(key.memberId());
        }
    }

    private void replay(
            ShareGroupCurrentMemberAssignmentKey key, @Nullable ShareGroupCurrentMemberAssignmentValue value) {
        if (value != null) {
            Assignment assigned =
                    Assignment.of(value.assignedPartitions(), TopicPartitions::topicId, TopicPartitions::partitions);
            ShareGroup group = group(key.groupId());
            group.replayMember(
                    member(group, key.memberId()).at(value.memberEpoch(), value.previousMemberEpoch(), assigned));
            return;
        }
        ShareGroup group = groups.find(key.groupId(), ShareGroup.class);
        ShareMember member = group == null ? null : group.member(key.memberId());
        if (group != null && member != null) {
            group.replayMember(member.at(0, 0, Assignment.EMPTY));
        }
    }

    private void replay(
            ShareGroupTargetAssignmentMetadataKey key, @Nullable ShareGroupTargetAssignmentMetadataValue value) {
        if (value != null) {
            group(key.groupId()).target().replayEpoch(value.assignmentEpoch(), value.assignmentTimestamp());
        }
    }

    private void replay(
            ShareGroupTargetAssignmentMemberKey key, @Nullable ShareGroupTargetAssignmentMemberValue value) {
        if (value != null) {
            Assignment assigned =
                    Assignment.of(value.topicPartitions(), TopicPartition::topicId, TopicPartition::partitions);
            group(key.groupId()).target().replayMember(key.memberId(), assigned);
            return;
        }
        ShareGroup group = groups.find(key.groupId(), ShareGroup.class);
        if (group != null) {
            group.target().removeMember(key.memberId());
        }
    }

    private void replay(
            ShareGroupStatePartitionMetadataKey key, @Nullable ShareGroupStatePartitionMetadataValue value) {
        if (value != null) {
            group(key.groupId()).replayPartitions(ShareGroupRecords.read(value));
        }
    }

    private ShareGroup group(String groupId) {
        ShareGroup group = groups.find(groupId, ShareGroup.class);
        if (group == null) {
            group = new ShareGroup(groupId);
            groups.put(group);
        }
        return group;
    }

    private static ShareMember member(ShareGroup group, String memberId) {
        ShareMember member = group.member(memberId);
        return member == null ? ShareMember.unknown(memberId) : member;
    }
}
