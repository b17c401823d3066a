package io.tidemark.internal.observe.recording;

import io.tidemark.broker.metadata.ImageRecords;
import io.tidemark.broker.metadata.MetadataDelta;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.PartitionRegistration;
import io.tidemark.broker.metadata.TopicImage;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.MetadataRecordSerde;
import io.tidemark.broker.protocol.metadata.ConfigRecord;
import io.tidemark.broker.protocol.metadata.FeatureLevelRecord;
import io.tidemark.broker.protocol.metadata.PartitionRecord;
import io.tidemark.broker.protocol.metadata.ProducerIdsRecord;
import io.tidemark.broker.protocol.metadata.TopicRecord;
import io.tidemark.broker.record.LogRecord;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.types.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The metadata of a cluster at one instant.
 *
 * @param createdMs the time at which each topic was created, by its id
 */
record RecordedMetadata(MetadataImage image, Map<Uuid, Long> createdMs) {
    /** Replays a metadata log up to its last batch that was written at this time or before. */
    static RecordedMetadata at(long timeMs, Iterable<RecordBatch> log) throws IOException {
        List<RecordBatch> batches = new ArrayList<>();
        log.forEach(batches::add);
        if (batches.isEmpty()) {
            throw RecordingFile.damaged(RecordingFile.METADATA, "it is empty");
        }
        if (batches.getFirst().baseOffset() != 0) {
            throw new IOException(
                    "retention has deleted the beginning of the metadata log; raise its limits metadata.max.retention.*");
        }
        while (!batches.isEmpty() && batches.getLast().maxTimestamp() > timeMs) {
            batches.remove(batches.size() - 1);
        }
        batches.removeIf(RecordBatch::isControl);
        try {
            return replay(batches);
        } catch (RuntimeException e) {
            throw (IOException) RecordingFile.damaged(RecordingFile.METADATA, "its records cannot be applied: " + e)
                    .initCause(e);
        }
    }

    private static RecordedMetadata replay(List<RecordBatch> batches) {
        MetadataDelta delta = new MetadataDelta(MetadataImage.EMPTY);
        Map<Uuid, Long> createdMs = new HashMap<>();
        for (RecordBatch batch : batches) {
            for (LogRecord record : batch.records()) {
                ApiMessage message = MetadataRecordSerde.read(Objects.requireNonNull(record.value()))
                        .message();
                delta.replay(record.offset(), batch.partitionLeaderEpoch(), message);
                if (message instanceof TopicRecord topic) {
                    createdMs.put(topic.topicId(), record.timestamp());
                }
            }
        }
        return new RecordedMetadata(delta.apply(), createdMs);
    }

    /** Returns the names that the partitions have in a {@link RecordingFile}. */
    Set<String> partitionNames() {
        Set<String> names = new TreeSet<>();
        for (TopicImage topic : image.topics().byName().values()) {
            topic.partitions().keySet().forEach(number -> names.add(RecordingFile.nameOf(topic.id(), number)));
        }
        return names;
    }

    /** Returns the brokers that are registered or have replicas. */
    SortedSet<Integer> brokerIds() {
        SortedSet<Integer> ids = new TreeSet<>(image.cluster().brokers().keySet());
        for (TopicImage topic : image.topics().byName().values()) {
            topic.partitions().values().forEach(partition -> ids.addAll(partition.replicas()));
        }
        return ids;
    }

    /** Returns the first records of a cluster with this metadata. Its nodes register anew, and it has no security. */
    List<ApiMessage> bootstrapRecords() {
        List<ApiMessage> records = new ArrayList<>();
        for (ApiMessage record : ImageRecords.of(image)) {
            if (record instanceof PartitionRecord partition) {
                records.add(beforeItsElection(partition));
            } else if (record instanceof FeatureLevelRecord
                    || record instanceof TopicRecord
                    || record instanceof ProducerIdsRecord
                    || (record instanceof ConfigRecord config && !config.name().startsWith("listener.name."))) {
                records.add(record);
            }
        }
        return records;
    }

    /** The recorded leader is alone in the ISR, so it is elected when it has started. The others join it. */
    private static PartitionRecord beforeItsElection(PartitionRecord partition) {
        return partition
                .setIsr(List.of(partition.leader() < 0 ? partition.replicas().getFirst() : partition.leader()))
                .setLeader(-1)
                .setEligibleLeaderReplicas(null)
                .setLastKnownElr(null)
                .setDirectories(
                        Collections.nCopies(partition.replicas().size(), PartitionRegistration.UNASSIGNED_DIRECTORY));
    }
}
