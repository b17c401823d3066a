package io.tidemark.internal.observe.quiet;

import static io.tidemark.internal.observe.quiet.GroupTrail.nameOf;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.broker.protocol.share.ShareSnapshotValue;
import io.tidemark.broker.protocol.share.ShareUpdateKey;
import io.tidemark.broker.protocol.share.ShareUpdateValue;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.observe.inspection.PartitionInspection;
import io.tidemark.internal.observe.quiet.Obstacle.Kind;
import io.tidemark.internal.observe.quiet.Route.Entry;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.SharePartitionState.RecordState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks that the start offset of a share group stands for the records that a partition has now. After its log was truncated, the
 * group skips the new records below that offset. The stored state shows this, because it has the leader epoch of each change.
 */
final class ShareReceipt {
    private static final short SNAPSHOT = 0;
    private static final short UPDATE = 1;

    private final String groupId;
    private final PartitionState partition;
    private final List<Finished> finished = new ArrayList<>();
    private int stateEpoch = -1;

    /** Offsets that the group has finished under a leader epoch. */
    private record Finished(int leaderEpoch, long firstOffset, long lastOffset) {
        boolean hides(Entry record) {
            return leaderEpoch < record.leaderEpoch()
                    && firstOffset <= record.offset()
                    && record.offset() <= lastOffset;
        }
    }

    ShareReceipt(String groupId, PartitionState partition) {
        this.groupId = groupId;
        this.partition = partition;
    }

    /** @param store the partition of {@code __share_group_state} with the group's state in this partition */
    Optional<Obstacle> missing(ClusterNodes nodes, PartitionState store, List<Entry> records) {
        if (records.stream().allMatch(record -> record.leaderEpoch() == 0)) {
            return Optional.empty();
        }
        new PartitionInspection(nodes, nameOf(store)).forEachReadable(store, false, this::read);
        return records.stream()
                .filter(record -> finished.stream().anyMatch(offsets -> offsets.hides(record)))
                .findFirst()
                .map(record -> new Obstacle(
                        Kind.NOT_RECEIVED,
                        groupId,
                        "group " + groupId + " has never received the record at offset " + record.offset() + " of "
                                + partition.name() + "; it has moved past that offset before the log was truncated"));
    }

    private void read(ReplicaRecord record) {
        byte[] keyBytes = record.key();
        byte[] valueBytes = record.value();
        if (keyBytes == null || valueBytes == null) {
            return;
        }
        ByteBuf keyFields = Unpooled.wrappedBuffer(keyBytes);
        short type = keyFields.readShort();
        if (type != SNAPSHOT && type != UPDATE) {
            return;
        }
        // Both types have the same key.
        ShareUpdateKey key = new ShareUpdateKey();
        key.read(new MessageReader(keyFields), (short) 0);
        if (!key.groupId().equals(groupId)
                || !key.topicId().toString().equals(partition.topicId())
                || key.partition() != partition.partition()) {
            return;
        }
        ByteBuf valueFields = Unpooled.wrappedBuffer(valueBytes);
        short version = valueFields.readShort();
        if (type == UPDATE) {
            ShareUpdateValue value = new ShareUpdateValue();
            value.read(new MessageReader(valueFields), version);
            value.stateBatches()
                    .forEach(batch ->
                            add(value.leaderEpoch(), batch.deliveryState(), batch.firstOffset(), batch.lastOffset()));
            return;
        }
        ShareSnapshotValue value = new ShareSnapshotValue();
        value.read(new MessageReader(valueFields), version);
        if (value.stateEpoch() == stateEpoch) {
            value.stateBatches()
                    .forEach(batch ->
                            add(value.leaderEpoch(), batch.deliveryState(), batch.firstOffset(), batch.lastOffset()));
        } else {
            // The group begins here, for example because an admin client has set its offset.
            stateEpoch = value.stateEpoch();
            finished.clear();
        }
    }

    private void add(int leaderEpoch, byte state, long firstOffset, long lastOffset) {
        if (RecordState.of(state).isFinal()) {
            finished.add(new Finished(leaderEpoch, firstOffset, lastOffset));
        }
    }
}
