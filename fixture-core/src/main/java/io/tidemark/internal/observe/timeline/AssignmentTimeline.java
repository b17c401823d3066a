package io.tidemark.internal.observe.timeline;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.protocol.group.ConsumerGroupCurrentMemberAssignmentKey;
import io.tidemark.broker.protocol.group.ConsumerGroupCurrentMemberAssignmentValue;
import io.tidemark.broker.protocol.group.ConsumerGroupMemberMetadataKey;
import io.tidemark.broker.protocol.group.ConsumerGroupMemberMetadataValue;
import io.tidemark.broker.protocol.group.ShareGroupCurrentMemberAssignmentKey;
import io.tidemark.broker.protocol.group.ShareGroupCurrentMemberAssignmentValue;
import io.tidemark.broker.protocol.group.ShareGroupMemberMetadataKey;
import io.tidemark.broker.protocol.group.ShareGroupMemberMetadataValue;
import io.tidemark.state.GroupState.Member;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TimelineEvent.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    /** The partitions that a member has from a time on. */
    record Assignment(long timestampMs, String groupId, Member member) {
        TimelineEvent event() {
            return new TimelineEvent(
                    timestampMs,
                    Kind.ASSIGNMENT,
                    groupId,
                    member.clientId() + " has " + member.assigned() + " in epoch " + member.epoch());
        }
    }

    AssignmentTimeline(TopicNames topics) {
        this.topics = topics;
    }

    /** Returns the id of the member whose assignment a tombstone removes. */
    static Optional<String> leaver(ReplicaRecord record) {
        byte[] key = record.key();
        if (key == null || record.value() != null) {
            return Optional.empty();
        }
        ByteBuf typed = Unpooled.wrappedBuffer(key);
        CoordinatorRecord tombstone = new CoordinatorRecord(typed.readShort(), typed, Unpooled.EMPTY_BUFFER);
        // Both types of keys have the same fields.
        return tombstone.type() == CONSUMER_ASSIGNMENT || tombstone.type() == SHARE_ASSIGNMENT
                ? Optional.of(tombstone
                        .key(new ConsumerGroupCurrentMemberAssignmentKey())
                        .memberId())
                : Optional.empty();
    }

    /** Takes the next record of the log, and returns the assignment that it has. */
    Optional<Assignment> read(ReplicaRecord record) {
        CoordinatorRecord coordinator = CoordinatorRecord.of(record);
        return coordinator == null ? Optional.empty() : read(record.timestampMs(), coordinator);
    }

    private Optional<Assignment> read(long timestampMs, CoordinatorRecord record) {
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
                return of(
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
                return of(
                        timestampMs,
                        key.groupId(),
                        key.memberId(),
                        value.memberEpoch(),
                        value.assignedPartitions().stream()
                                .flatMap(topic -> topics.partitions(topic.topicId(), topic.partitions())));
            }
            default -> {}
        }
        return Optional.empty();
    }

    private Optional<Assignment> of(
            long timestampMs, String groupId, String memberId, int epoch, Stream<String> partitions) {
        List<String> names = partitions.toList();
        return Optional.of(new Assignment(
                timestampMs,
                groupId,
                new Member(memberId, clientIds.getOrDefault(memberId, memberId), epoch, names, names)));
    }
}
