package io.tidemark.internal.observe.timeline;

import io.tidemark.broker.protocol.share.ShareSnapshotKey;
import io.tidemark.broker.protocol.share.ShareSnapshotValue;
import io.tidemark.broker.protocol.share.ShareUpdateKey;
import io.tidemark.broker.protocol.share.ShareUpdateValue;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.SharePartitionState.InFlight;
import io.tidemark.state.SharePartitionState.RecordState;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TimelineEvent.Kind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the deliveries to share groups from the records of {@code __share_group_state}. */
final class DeliveryTimeline {
    private static final short SNAPSHOT = 0;
    private static final short UPDATE = 1;

    private DeliveryTimeline() {}

    static @Nullable TimelineEvent eventOf(ReplicaRecord record, TopicNames topics) {
        CoordinatorRecord coordinator = CoordinatorRecord.of(record);
        if (coordinator != null && coordinator.type() == SNAPSHOT) {
            ShareSnapshotKey key = coordinator.key(new ShareSnapshotKey());
            ShareSnapshotValue value = coordinator.value(new ShareSnapshotValue());
            List<InFlight> inFlight = value.stateBatches().stream()
                    .map(batch -> inFlight(
                            batch.firstOffset(), batch.lastOffset(), batch.deliveryState(), batch.deliveryCount()))
                    .toList();
            String partition = topics.partition(key.topicId(), key.partition());
            return event(record, key.groupId(), partition, value.startOffset(), inFlight);
        } else if (coordinator != null && coordinator.type() == UPDATE) {
            ShareUpdateKey key = coordinator.key(new ShareUpdateKey());
            ShareUpdateValue value = coordinator.value(new ShareUpdateValue());
            List<InFlight> inFlight = value.stateBatches().stream()
                    .map(batch -> inFlight(
                            batch.firstOffset(), batch.lastOffset(), batch.deliveryState(), batch.deliveryCount()))
                    .toList();
            String partition = topics.partition(key.topicId(), key.partition());
            return event(record, key.groupId(), partition, value.startOffset(), inFlight);
        }
        return null;
    }

    private static InFlight inFlight(long firstOffset, long lastOffset, byte state, short deliveryCount) {
        return new InFlight(firstOffset, lastOffset, RecordState.of(state), deliveryCount, "");
    }

    private static TimelineEvent event(
            ReplicaRecord record, String groupId, String partition, long startOffset, List<InFlight> inFlight) {
        return new TimelineEvent(
                record.timestampMs(),
                Kind.DELIVERY,
                groupId,
                partition
                        + (startOffset < 0 ? "" : " from offset " + startOffset)
                        + (inFlight.isEmpty() ? "" : ": " + inFlight));
    }
}
