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
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.SharePartitionState.RecordState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that the start offset of a share group stands for the records that a partition has now. After its log was truncated, the
 * group skips the new records below that offset. The stored state shows this, because it has the leader epoch of each change.
 */
final class ShareReceipt {
    private static final short SNAPSHOT = 0;
    private static final short UPDATE = 1;

    private final ClusterNodes nodes;
    private final String groupId;
    private final Set<Integer> readStores = new HashSet<>();
    /** By topic id and partition number. */
    private final Map<String, Stored> stored = new HashMap<>();

    /** What the group has finished in a partition since it has begun there. */
    private static final class Stored {
        final List<Finished> finished = new ArrayList<>();
        int stateEpoch = -1;

        void add(int leaderEpoch, byte state, long firstOffset, long lastOffset) {
            if (RecordState.of(state).isFinal()) {
                finished.add(new Finished(leaderEpoch, firstOffset, lastOffset));
            }
        }
    }

    /** Offsets that the group has finished under a leader epoch. */
    private record Finished(int leaderEpoch, long firstOffset, long lastOffset) {
        boolean hides(ReplicaRecord record) {
            return leaderEpoch < record.leaderEpoch()
                    && firstOffset <= record.offset()
                    && record.offset() <= lastOffset;
        }
    }

    ShareReceipt(ClusterNodes nodes, String groupId) {
        this.nodes = nodes;
        this.groupId = groupId;
    }

    /** @param store the partition of {@code __share_group_state} with the group's state in this partition */
    Optional<Obstacle> missing(Route route, PartitionState partition, PartitionState store) {
        if (partition.leaderEpoch() == 0) {
            return Optional.empty();
        }
        if (readStores.add(store.partition())) {
            new PartitionInspection(nodes, nameOf(store)).readable(store, false).forEach(this::read);
        }
        List<Finished> finished = storedOf(partition.topicId(), partition.partition()).finished;
        Map<Integer, Long> endOffsets = new HashMap<>();
        finished.forEach(offsets -> endOffsets.merge(offsets.leaderEpoch(), offsets.lastOffset() + 1, Math::max));
        endOffsets.entrySet().removeIf(end -> !route.hasLaterEpoch(partition, end.getKey(), end.getValue()));
        List<Finished> doubtful = finished.stream()
                .filter(offsets -> endOffsets.containsKey(offsets.leaderEpoch()))
                .toList();
        return Route.first(route.records(partition)
                        .below(endOffsets.values().stream().reduce(0L, Math::max))
                        .where(record -> doubtful.stream().anyMatch(offsets -> offsets.hides(record))))
                .map(record -> new Obstacle(
                        Kind.NOT_RECEIVED,
                        groupId,
                        "group " + groupId + " has never received the record at offset " + record.offset() + " of "
                                + partition.name() + "; it has moved past that offset before the log was truncated"));
    }

    private Stored storedOf(String topicId, int partition) {
        return stored.computeIfAbsent(topicId + "-" + partition, key -> new Stored());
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
        if (!key.groupId().equals(groupId)) {
            return;
        }
        Stored state = storedOf(key.topicId().toString(), key.partition());
        ByteBuf valueFields = Unpooled.wrappedBuffer(valueBytes);
        short version = valueFields.readShort();
        if (type == UPDATE) {
            ShareUpdateValue value = new ShareUpdateValue();
            value.read(new MessageReader(valueFields), version);
            value.stateBatches()
                    .forEach(batch -> state.add(
                            value.leaderEpoch(), batch.deliveryState(), batch.firstOffset(), batch.lastOffset()));
            return;
        }
        ShareSnapshotValue value = new ShareSnapshotValue();
        value.read(new MessageReader(valueFields), version);
        if (value.stateEpoch() == state.stateEpoch) {
            value.stateBatches()
                    .forEach(batch -> state.add(
                            value.leaderEpoch(), batch.deliveryState(), batch.firstOffset(), batch.lastOffset()));
        } else {
            // The group begins here, for example because an admin client has set its offset.
            state.stateEpoch = value.stateEpoch();
            state.finished.clear();
        }
    }
}
