package io.tidemark.broker.simulation.group;

import io.tidemark.broker.coordinator.CoordinatorRecord;
import io.tidemark.broker.protocol.share.ShareSnapshotKey;
import io.tidemark.broker.protocol.share.ShareSnapshotValue;
import io.tidemark.broker.protocol.share.ShareUpdateKey;
import io.tidemark.broker.protocol.share.ShareUpdateValue;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.share.state.ShareKey;
import io.tidemark.broker.simulation.group.SharePartitionModel.Batch;
import io.tidemark.broker.simulation.oracle.ClusterOracle;
import io.tidemark.broker.simulation.oracle.PartitionModel;
import io.tidemark.broker.simulation.world.CheckFamily;
import io.tidemark.broker.simulation.world.World;
import io.tidemark.broker.types.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Checks the records that share groups read: the stored states, and what the members receive and acknowledge. */
final class ShareOracle implements CommittedRecords.Listener {
    private final World world;
    private final ClusterOracle oracle;
    private final GroupOptions options;
    private final Map<ShareKey, SharePartitionModel> partitions = new TreeMap<>();
    private long acceptedCount;

    ShareOracle(World world, ClusterOracle oracle, GroupOptions options) {
        this.world = world;
        this.oracle = oracle;
        this.options = options;
    }

    private SharePartitionModel model(ShareKey key) {
        return partitions.computeIfAbsent(key, each -> new SharePartitionModel(each, options, world));
    }

    /**
     * Returns whether none of the three logs that a share partition depends on has lost committed records. Its state
     * names offsets of the topic's partition, which Kafka's {@code SharePartition.maybeInitialize} does not compare with the
     * log. A group coordinator that has lost records initializes it again
     * ({@code GroupMetadataManager.maybeCreateInitializeShareGroupStateRequest}).
     */
    private boolean isChecked(ShareKey key) {
        return !oracle.hasLost(key.topicId(), key.partition())
                && !hasLostState(key)
                && !oracle.hasLost(oracle.partitionOf(GroupOracle.OFFSETS_TOPIC, key.groupId()));
    }

    /** Returns whether the coordinator of a share partition has lost committed records. */
    boolean hasLostState(ShareKey key) {
        return oracle.hasLost(oracle.partitionOf(GroupOracle.SHARE_TOPIC, key.coordinatorKey()));
    }

    private void check(ShareKey key, Consumer<SharePartitionModel> step) {
        SharePartitionModel model = model(key);
        if (isChecked(key)) {
            step.accept(model);
        }
    }

    void count(Map<CheckFamily, CheckFamily.Extent> extents) {
        partitions.keySet().forEach(key -> CheckFamily.SHARE_PARTITIONS.count(extents, isChecked(key)));
    }

    // --- the log of the share coordinators

    @Override
    public void onRecord(CoordinatorRecord record) {
        if (record.key() instanceof ShareSnapshotKey key && record.value() instanceof ShareSnapshotValue value) {
            List<Batch> batches = value.stateBatches().stream()
                    .map(batch -> new Batch(
                            batch.firstOffset(), batch.lastOffset(), batch.deliveryState(), batch.deliveryCount()))
                    .toList();
            check(
                    new ShareKey(key.groupId(), key.topicId(), key.partition()),
                    model -> model.onSnapshot(value.stateEpoch(), value.leaderEpoch(), value.startOffset(), batches));
        } else if (record.key() instanceof ShareUpdateKey key && record.value() instanceof ShareUpdateValue value) {
            List<Batch> batches = value.stateBatches().stream()
                    .map(batch -> new Batch(
                            batch.firstOffset(), batch.lastOffset(), batch.deliveryState(), batch.deliveryCount()))
                    .toList();
            check(
                    new ShareKey(key.groupId(), key.topicId(), key.partition()),
                    model -> model.onUpdate(value.leaderEpoch(), value.startOffset(), batches));
        }
    }

    // --- reports of the members

    /** Returns the epoch in which a broker leads a partition, or null if it does not lead it. */
    @Nullable
    Integer leaderEpoch(int broker, TopicPartition partition) {
        for (PartitionModel model : oracle.existingPartitions()) {
            HostedPartition replica = model.name.equals(partition) ? oracle.replica(broker, model) : null;
            if (replica != null && replica.isLeader()) {
                return replica.leaderEpoch();
            }
        }
        return null;
    }

    void onDelivered(ShareKey key, SharePartitionModel.Delivery delivery, long firstOffset, long lastOffset) {
        check(key, model -> model.onDelivered(delivery, firstOffset, lastOffset));
    }

    /** @param atUs a time at which the session of the records' holder was still open */
    void onStillHeld(ShareKey key, HeldRecords records, long atUs) {
        check(key, model -> model.onStillHeld(records, atUs));
    }

    void onAcknowledgeAsked(ShareKey key, String memberId, long offset, byte type) {
        model(key).onAcknowledgeAsked(memberId, offset, type);
    }

    void onAccepted(ShareKey key, long offset) {
        acceptedCount++;
        check(key, model -> model.onAccepted(offset));
    }

    long acceptedCount() {
        return acceptedCount;
    }

    /** Describes a record that a share group has not finished yet, or returns an empty text. */
    String missing(String groupId, List<String> topics) {
        for (PartitionModel model : oracle.existingPartitions()) {
            HostedPartition leader = topics.contains(model.name.topic()) && model.decided != null
                    ? oracle.replica(model.decided.leader(), model)
                    : null;
            if (leader != null) {
                ShareKey key = new ShareKey(groupId, leader.id().topicId(), model.name.partition());
                long open = model(key).firstOpen(leader.logEndOffset());
                if (open != SharePartitionModel.NONE && isChecked(key)) {
                    return "group " + groupId + " has not finished offset " + open + " of " + model;
                }
            }
        }
        return "";
    }
}
