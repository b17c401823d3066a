package io.tidemark.timeline;

import io.tidemark.broker.protocol.group.ConsumerGroupCurrentMemberAssignmentKey;
import io.tidemark.broker.protocol.group.ConsumerGroupCurrentMemberAssignmentValue;
import io.tidemark.broker.protocol.group.ConsumerGroupMemberMetadataKey;
import io.tidemark.broker.protocol.group.ConsumerGroupMemberMetadataValue;
import io.tidemark.broker.protocol.group.ShareGroupCurrentMemberAssignmentKey;
import io.tidemark.broker.protocol.group.ShareGroupCurrentMemberAssignmentValue;
import io.tidemark.broker.protocol.group.ShareGroupMemberMetadataKey;
import io.tidemark.broker.protocol.group.ShareGroupMemberMetadataValue;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TimelineEvent.Kind;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Reads from {@code __consumer_offsets} which partitions the members of consumer and share groups had. The assignments
 * of classic groups are in the records of their generations.
 */
final class AssignmentTimeline {
    private static final short CONSUMER_MEMBER = 5;
    private static final short CONSUMER_ASSIGNMENT = 8;
    private static final short SHARE_MEMBER = 10;
    private static final short SHARE_ASSIGNMENT = 14;

    private final TopicNames topics;
    private final Map<String, String> clientIds = new HashMap<>();
    private final KeptEvents events;

    AssignmentTimeline(TopicNames topics, KeptEvents events) {
        this.topics = topics;
        this.events = events;
    }

    void read(ReplicaRecord record) {
        CoordinatorRecord coordinator = CoordinatorRecord.of(record);
        if (coordinator != null) {
            add(record.timestampMs(), coordinator);
        }
    }

    private void add(long timestampMs, CoordinatorRecord record) {
        switch (record.type()) {
            case CONSUMER_MEMBER ->
                clientIds.put(
                        record.key(new ConsumerGroupMemberMetadataKey()).memberId(),
                        record.value(new ConsumerGroupMemberMetadataValue()).clientId());
            case SHARE_MEMBER ->
                clientIds.put(
                        record.key(new ShareGroupMemberMetadataKey()).memberId(),
                        record.value(new ShareGroupMemberMetadataValue()).clientId());
            case CONSUMER_ASSIGNMENT -> {
                ConsumerGroupCurrentMemberAssignmentKey key = record.key(new ConsumerGroupCurrentMemberAssignmentKey());
                ConsumerGroupCurrentMemberAssignmentValue value =
                        record.value(new ConsumerGroupCurrentMemberAssignmentValue());
                add(
                        timestampMs,
                        key.groupId(),
                        key.memberId(),
                        value.memberEpoch(),
                        value.assignedPartitions().stream()
                                .flatMap(topic -> topics.partitions(topic.topicId(), topic.partitions())));
            }
            case SHARE_ASSIGNMENT -> {
                ShareGroupCurrentMemberAssignmentKey key = record.key(new ShareGroupCurrentMemberAssignmentKey());
                ShareGroupCurrentMemberAssignmentValue value =
                        record.value(new ShareGroupCurrentMemberAssignmentValue());
                add(
                        timestampMs,
                        key.groupId(),
                        key.memberId(),
                        value.memberEpoch(),
                        value.assignedPartitions().stream()
                                .flatMap(topic -> topics.partitions(topic.topicId(), topic.partitions())));
            }
            default -> {}
        }
    }

    private void add(long timestampMs, String groupId, String memberId, int epoch, Stream<String> partitions) {
        events.add(new TimelineEvent(
                timestampMs,
                Kind.ASSIGNMENT,
                groupId,
                clientIds.getOrDefault(memberId, memberId) + " has "
                        + partitions.sorted().toList() + " in epoch " + epoch));
    }
}
