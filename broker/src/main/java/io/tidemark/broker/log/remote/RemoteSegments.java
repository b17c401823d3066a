package io.tidemark.broker.log.remote;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.log.remote.RemoteSegment.State;
import io.tidemark.broker.log.remote.RemoteSegment.Status;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.MetadataRecordSerde;
import io.tidemark.broker.protocol.storage.RemoteLogSegmentMetadataRecord;
import io.tidemark.broker.protocol.storage.RemoteLogSegmentMetadataRecord.SegmentLeaderEpochEntry;
import io.tidemark.broker.protocol.storage.RemoteLogSegmentMetadataUpdateRecord;
import io.tidemark.broker.protocol.storage.StorageRecordTypes;
import io.tidemark.broker.types.TopicIdPartition;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The segments that one partition of {@code __remote_log_metadata} describes, in Kafka's record format. A state only
 * advances, so a record may be replayed several times.
 */
public final class RemoteSegments {
    private static final short VERSION = 0;

    private final Map<TopicIdPartition, Map<Uuid, RemoteSegment>> byPartition = new HashMap<>();
    private final Set<Uuid> deleted = new HashSet<>();

    /** Returns the segments of a partition that are not deleted, by their start offsets. */
    public List<RemoteSegment> of(TopicIdPartition partition) {
        return byPartition.getOrDefault(partition, Map.of()).values().stream()
                .sorted(Comparator.comparingLong(RemoteSegment::startOffset))
                .toList();
    }

    /** @throws InvalidMessageException if the value is no record of this topic */
    public void replay(ByteBuf value) {
        ApiMessage message =
                MetadataRecordSerde.read(value, StorageRecordTypes::newRecord).message();
        if (message instanceof RemoteLogSegmentMetadataRecord added) {
            add(added);
        } else if (message instanceof RemoteLogSegmentMetadataUpdateRecord update) {
            update(update);
        }
    }

    private void add(RemoteLogSegmentMetadataRecord added) {
        var name = added.remoteLogSegmentId().topicIdPartition();
        TopicIdPartition partition = new TopicIdPartition(name.id(), new TopicPartition(name.name(), name.partition()));
        SortedMap<Integer, Long> epochStarts = new TreeMap<>();
        added.segmentLeaderEpochs().forEach(entry -> epochStarts.put(entry.leaderEpoch(), entry.offset()));
        Status status = new Status(
                State.of(added.remoteLogSegmentState()),
                added.brokerId(),
                added.eventTimestampMs(),
                added.customMetadata());
        RemoteSegment segment = new RemoteSegment(
                partition,
                added.remoteLogSegmentId().id(),
                added.startOffset(),
                added.endOffset() + 1,
                added.maxTimestampMs(),
                added.segmentSizeInBytes(),
                epochStarts,
                !added.txnIndexEmpty(),
                status);
        if (!deleted.contains(segment.id())) {
            byPartition.computeIfAbsent(partition, key -> new LinkedHashMap<>()).putIfAbsent(segment.id(), segment);
        }
    }

    private void update(RemoteLogSegmentMetadataUpdateRecord update) {
        var name = update.remoteLogSegmentId().topicIdPartition();
        Map<Uuid, RemoteSegment> segments =
                byPartition.get(new TopicIdPartition(name.id(), new TopicPartition(name.name(), name.partition())));
        if (segments == null) {
            return;
        }
        Uuid id = update.remoteLogSegmentId().id();
        State state = State.of(update.remoteLogSegmentState());
        RemoteSegment known = segments.get(id);
        if (state == State.DELETE_FINISHED) {
            segments.remove(id);
            deleted.add(id);
        } else if (known != null && known.state().id() < state.id()) {
            segments.put(
                    id,
                    known.with(
                            new Status(state, update.brokerId(), update.eventTimestampMs(), update.customMetadata())));
        }
    }

    /** Returns the value of the record that gives a segment its state. */
    public static byte[] recordOf(RemoteSegment segment) {
        return MetadataRecordSerde.write(
                segment.state() == State.COPY_STARTED ? added(segment) : updated(segment), VERSION);
    }

    private static ApiMessage added(RemoteSegment segment) {
        RemoteLogSegmentMetadataRecord record = new RemoteLogSegmentMetadataRecord();
        TopicIdPartition partition = segment.partition();
        record.remoteLogSegmentId()
                .setId(segment.id())
                .topicIdPartition()
                .setId(partition.topicId())
                .setName(partition.topic())
                .setPartition(partition.partition());
        segment.epochStarts()
                .forEach((epoch, offset) -> record.segmentLeaderEpochs()
                        .add(new SegmentLeaderEpochEntry().setLeaderEpoch(epoch).setOffset(offset)));
        return record.setStartOffset(segment.startOffset())
                .setEndOffset(segment.endOffset() - 1)
                .setMaxTimestampMs(segment.maxTimestampMs())
                .setSegmentSizeInBytes(segment.sizeInBytes())
                .setTxnIndexEmpty(!segment.hasAborts())
                .setBrokerId(segment.status().brokerId())
                .setEventTimestampMs(segment.status().timestampMs())
                .setRemoteLogSegmentState(segment.state().id());
    }

    private static ApiMessage updated(RemoteSegment segment) {
        RemoteLogSegmentMetadataUpdateRecord record = new RemoteLogSegmentMetadataUpdateRecord();
        TopicIdPartition partition = segment.partition();
        record.remoteLogSegmentId()
                .setId(segment.id())
                .topicIdPartition()
                .setId(partition.topicId())
                .setName(partition.topic())
                .setPartition(partition.partition());
        return record.setCustomMetadata(segment.status().customMetadata())
                .setBrokerId(segment.status().brokerId())
                .setEventTimestampMs(segment.status().timestampMs())
                .setRemoteLogSegmentState(segment.state().id());
    }
}
