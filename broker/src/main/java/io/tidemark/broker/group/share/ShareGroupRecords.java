package io.tidemark.broker.group.share;

import io.tidemark.broker.coordinator.CoordinatorRecord;
import io.tidemark.broker.group.assignment.Assignment;
import io.tidemark.broker.group.assignment.MemberState;
import io.tidemark.broker.group.assignment.TargetUpdate;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.group.ShareGroupCurrentMemberAssignmentKey;
import io.tidemark.broker.protocol.group.ShareGroupCurrentMemberAssignmentValue;
import io.tidemark.broker.protocol.group.ShareGroupMemberMetadataKey;
import io.tidemark.broker.protocol.group.ShareGroupMemberMetadataValue;
import io.tidemark.broker.protocol.group.ShareGroupMetadataKey;
import io.tidemark.broker.protocol.group.ShareGroupMetadataValue;
import io.tidemark.broker.protocol.group.ShareGroupStatePartitionMetadataKey;
import io.tidemark.broker.protocol.group.ShareGroupStatePartitionMetadataValue;
import io.tidemark.broker.protocol.group.ShareGroupTargetAssignmentMemberKey;
import io.tidemark.broker.protocol.group.ShareGroupTargetAssignmentMemberValue;
import io.tidemark.broker.protocol.group.ShareGroupTargetAssignmentMetadataKey;
import io.tidemark.broker.protocol.group.ShareGroupTargetAssignmentMetadataValue;
import io.tidemark.broker.types.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Creates the records of share groups, in the format of Kafka 4.4. */
final class ShareGroupRecords implements TargetUpdate.Records {
    static final ShareGroupRecords INSTANCE = new ShareGroupRecords();

    private static final short VERSION = 0;

    private ShareGroupRecords() {}

    static CoordinatorRecord member(String groupId, ShareMember member) {
        return record(
                new ShareGroupMemberMetadataKey().setGroupId(groupId).setMemberId(member.id()),
                new ShareGroupMemberMetadataValue()
                        .setRackId(member.rackId())
                        .setClientId(member.clientId())
                        .setClientHost(member.clientHost())
                        .setSubscribedTopicNames(new ArrayList<>(member.topics())));
    }

    static CoordinatorRecord epoch(String groupId, int epoch, long metadataHash) {
        return record(
                new ShareGroupMetadataKey().setGroupId(groupId),
                new ShareGroupMetadataValue().setEpoch(epoch).setMetadataHash(metadataHash));
    }

    @Override
    public CoordinatorRecord targetOf(String groupId, String memberId, Assignment assignment) {
        ShareGroupTargetAssignmentMemberValue value = new ShareGroupTargetAssignmentMemberValue();
        assignment
                .partitions()
                .forEach((topicId, partitions) -> value.topicPartitions()
                        .add(new ShareGroupTargetAssignmentMemberValue.TopicPartition()
                                .setTopicId(topicId)
                                .setPartitions(new ArrayList<>(partitions))));
        return record(
                new ShareGroupTargetAssignmentMemberKey().setGroupId(groupId).setMemberId(memberId), value);
    }

    @Override
    public CoordinatorRecord targetEpoch(String groupId, int epoch, long timestampMs) {
        return record(
                new ShareGroupTargetAssignmentMetadataKey().setGroupId(groupId),
                new ShareGroupTargetAssignmentMetadataValue()
                        .setAssignmentEpoch(epoch)
                        .setAssignmentTimestamp(timestampMs));
    }

    static CoordinatorRecord current(String groupId, ShareMember member) {
        ShareGroupCurrentMemberAssignmentValue value = new ShareGroupCurrentMemberAssignmentValue()
                .setMemberEpoch(member.epoch())
                .setPreviousMemberEpoch(member.previousEpoch())
                .setState(MemberState.STABLE.code());
        member.assigned()
                .partitions()
                .forEach((topicId, partitions) -> value.assignedPartitions()
                        .add(new ShareGroupCurrentMemberAssignmentValue.TopicPartitions()
                                .setTopicId(topicId)
                                .setPartitions(new ArrayList<>(partitions))));
        return record(
                new ShareGroupCurrentMemberAssignmentKey().setGroupId(groupId).setMemberId(member.id()), value);
    }

    static CoordinatorRecord partitions(String groupId, SharedPartitions partitions) {
        return record(
                new ShareGroupStatePartitionMetadataKey().setGroupId(groupId),
                new ShareGroupStatePartitionMetadataValue()
                        .setInitializingTopics(topics(partitions.initializing()))
                        .setInitializedTopics(topics(partitions.initialized())));
    }

    private static List<ShareGroupStatePartitionMetadataValue.TopicPartitionsInfo> topics(
            SortedMap<Uuid, SharedPartitions.Topic> topics) {
        List<ShareGroupStatePartitionMetadataValue.TopicPartitionsInfo> infos = new ArrayList<>();
        topics.forEach((topicId, topic) -> infos.add(new ShareGroupStatePartitionMetadataValue.TopicPartitionsInfo()
                .setTopicId(topicId)
                .setTopicName(topic.name())
                .setPartitions(new ArrayList<>(topic.partitions()))));
        return infos;
    }

    static SharedPartitions read(ShareGroupStatePartitionMetadataValue value) {
        return new SharedPartitions(read(value.initializingTopics()), read(value.initializedTopics()));
    }

    private static SortedMap<Uuid, SharedPartitions.Topic> read(
            List<ShareGroupStatePartitionMetadataValue.TopicPartitionsInfo> infos) {
        SortedMap<Uuid, SharedPartitions.Topic> topics = new TreeMap<>();
        infos.forEach(info -> topics.put(
                info.topicId(), new SharedPartitions.Topic(info.topicName(), new TreeSet<>(info.partitions()))));
        return topics;
    }

    /** Creates the records that remove a member. The order is that of Apache Kafka. */
    static List<CoordinatorRecord> memberTombstones(String groupId, String memberId) {
        return List.of(
                record(
                        new ShareGroupCurrentMemberAssignmentKey()
                                .setGroupId(groupId)
                                .setMemberId(memberId),
                        null),
                record(
                        new ShareGroupTargetAssignmentMemberKey()
                                .setGroupId(groupId)
                                .setMemberId(memberId),
                        null),
                record(new ShareGroupMemberMetadataKey().setGroupId(groupId).setMemberId(memberId), null));
    }

    /** Creates the records that remove a group without members. */
    static List<CoordinatorRecord> groupTombstones(String groupId) {
        return List.of(
                record(new ShareGroupTargetAssignmentMetadataKey().setGroupId(groupId), null),
                record(new ShareGroupStatePartitionMetadataKey().setGroupId(groupId), null),
                record(new ShareGroupMetadataKey().setGroupId(groupId), null));
    }

    private static CoordinatorRecord record(ApiMessage key, @Nullable ApiMessage value) {
        return new CoordinatorRecord(key, value, VERSION);
    }
}
