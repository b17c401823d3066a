package io.tidemark.internal.observe.timeline;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.broker.protocol.group.ConsumerGroupMetadataValue;
import io.tidemark.broker.protocol.group.GroupMetadataKey;
import io.tidemark.broker.protocol.group.GroupMetadataValue;
import io.tidemark.broker.protocol.group.OffsetCommitKey;
import io.tidemark.broker.protocol.group.OffsetCommitValue;
import io.tidemark.broker.protocol.group.ShareGroupMetadataValue;
import io.tidemark.broker.protocol.group.StreamsGroupMetadataValue;
import io.tidemark.internal.content.files.RecordScan;
import io.tidemark.state.EventDetail;
import io.tidemark.state.EventDetail.Mark;
import io.tidemark.state.OffsetCommit;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TimelineEvent.Kind;
import io.tidemark.state.TransactionOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Reads the history of groups from the records of {@code __consumer_offsets}. */
public final class GroupTimeline {
    private static final short OFFSET_KEY = 1;
    static final short GROUP_KEY = 2;
    private static final short CONSUMER_GROUP_KEY = 3;
    private static final short SHARE_GROUP_KEY = 11;
    private static final short STREAMS_GROUP_KEY = 17;

    private GroupTimeline() {}

    /** Returns the text that a consumer has committed with an offset; empty for the other records of the offsets topic. */
    public static String metadataOf(ReplicaRecord record) {
        CoordinatorRecord coordinator = CoordinatorRecord.of(record);
        return coordinator == null || coordinator.type() != OFFSET_KEY
                ? ""
                : coordinator.value(new OffsetCommitValue()).metadata();
    }

    /** Returns the last generation in the log that stores a group; empty if the group has none or was deleted. */
    public static OptionalInt generation(RecordScan log, String groupId) {
        AtomicReference<@Nullable CoordinatorRecord> last = new AtomicReference<>();
        log.where(record -> groupId.equals(groupOf(record.key())))
                .forEach(record -> last.set(CoordinatorRecord.of(record)));
        CoordinatorRecord group = last.get();
        return group == null ? OptionalInt.empty() : OptionalInt.of(generation(group));
    }

    /** Returns the generation of a classic group, or the group epoch of another group. */
    static int generation(CoordinatorRecord record) {
        return switch (record.type()) {
            case GROUP_KEY -> record.value(new GroupMetadataValue()).generation();
            case SHARE_GROUP_KEY -> record.value(new ShareGroupMetadataValue()).epoch();
            case STREAMS_GROUP_KEY ->
                record.value(new StreamsGroupMetadataValue()).epoch();
            default -> record.value(new ConsumerGroupMetadataValue()).epoch();
        };
    }

    /** Returns the group id in the key of a group's record, also of a tombstone; null for other types of keys. */
    static @Nullable String groupOf(byte @Nullable [] key) {
        ByteBuf typed = Unpooled.wrappedBuffer(key == null ? new byte[Short.BYTES] : key);
        short type = typed.readShort();
        if (type != GROUP_KEY && type != CONSUMER_GROUP_KEY && type != SHARE_GROUP_KEY && type != STREAMS_GROUP_KEY) {
            return null;
        }
        // The keys of all types of groups contain only the group id.
        GroupMetadataKey group = new GroupMetadataKey();
        group.read(new MessageReader(typed), (short) 0);
        return group.group();
    }

    /**
     * Returns every offset commit of a group, in log order.
     *
     * @param where the partition of {@code __consumer_offsets}
     * @param records the records of that partition
     */
    public static List<OffsetCommit> commits(String groupId, String where, List<ReplicaRecord> records) {
        List<OffsetCommit> commits = new ArrayList<>();
        for (ReplicaRecord record : records) {
            CoordinatorRecord coordinator = CoordinatorRecord.of(record);
            if (coordinator == null || coordinator.type() != OFFSET_KEY) {
                continue;
            }
            OffsetCommitKey offset = coordinator.key(new OffsetCommitKey());
            if (!offset.group().equals(groupId)) {
                continue;
            }
            OffsetCommitValue committed = coordinator.value(new OffsetCommitValue());
            commits.add(new OffsetCommit(
                    offset.topic() + "-" + offset.partition(),
                    committed.offset(),
                    record.timestampMs(),
                    where,
                    record.offset(),
                    record.producerId(),
                    record.producerEpoch(),
                    record.transactionOutcome()));
        }
        return commits;
    }

    /** Returns the name of the partition in which a tombstone deletes the offset of a group; empty for all other records. */
    public static Optional<String> deletedOffset(String groupId, ReplicaRecord record) {
        ByteBuf key = Unpooled.wrappedBuffer(Objects.requireNonNullElse(record.key(), new byte[Short.BYTES]));
        if (record.value() != null || key.readShort() != OFFSET_KEY) {
            return Optional.empty();
        }
        OffsetCommitKey offset = new OffsetCommitKey();
        offset.read(new MessageReader(key), (short) 0);
        return offset.group().equals(groupId)
                ? Optional.of(offset.topic() + "-" + offset.partition())
                : Optional.empty();
    }

    private static TimelineEvent offsetEvent(ReplicaRecord record, ByteBuf key) {
        OffsetCommitKey offset = new OffsetCommitKey();
        offset.read(new MessageReader(key), (short) 0);
        String partition = offset.topic() + "-" + offset.partition();
        CoordinatorRecord commit = CoordinatorRecord.of(record);
        if (commit == null) {
            return new TimelineEvent(
                    record.timestampMs(),
                    Kind.OFFSET,
                    offset.group(),
                    "no longer has an offset of " + partition,
                    new EventDetail.Offset(partition, -1, true));
        }
        long next = commit.value(new OffsetCommitValue()).offset();
        String position = next + " of " + partition;
        TransactionOutcome outcome = record.transactionOutcome();
        String text = switch (outcome) {
            case OPEN -> "sent " + position + " to a transaction that is still open";
            case ABORTED -> "sent " + position + " to a transaction that was aborted";
            case PLAIN, COMMITTED -> "committed " + position;
        };
        boolean isCommitted = outcome == TransactionOutcome.PLAIN || outcome == TransactionOutcome.COMMITTED;
        return new TimelineEvent(
                record.timestampMs(),
                Kind.OFFSET,
                offset.group(),
                text,
                new EventDetail.Offset(partition, next, isCommitted));
    }

    static @Nullable TimelineEvent eventOf(ReplicaRecord record) {
        ByteBuf key = Unpooled.wrappedBuffer(Objects.requireNonNullElse(record.key(), new byte[Short.BYTES]));
        if (key.readShort() == OFFSET_KEY) {
            return offsetEvent(record, key);
        }
        CoordinatorRecord coordinator = CoordinatorRecord.of(record);
        if (coordinator == null) {
            return null;
        }
        if (coordinator.type() == GROUP_KEY) {
            GroupMetadataValue metadata = coordinator.value(new GroupMetadataValue());
            int members = metadata.members().size();
            return new TimelineEvent(
                    record.timestampMs(),
                    Kind.GROUP,
                    coordinator.key(new GroupMetadataKey()).group(),
                    "generation " + metadata.generation() + " with " + members
                            + (members == 1 ? " member" : " members"),
                    members == 0 ? Mark.GROUP_EMPTY : Mark.NONE);
        }
        String groupId = groupOf(record.key());
        return groupId == null
                ? null
                : new TimelineEvent(
                        record.timestampMs(), Kind.GROUP, groupId, "group epoch " + generation(coordinator));
    }
}
