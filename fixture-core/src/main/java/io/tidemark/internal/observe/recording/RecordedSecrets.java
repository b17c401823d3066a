package io.tidemark.internal.observe.recording;

import io.tidemark.broker.metadata.TopicImage;
import io.tidemark.broker.record.CorruptBatchException;
import io.tidemark.broker.record.LogRecord;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.internal.content.records.ReplicaRecords;
import io.tidemark.internal.content.secrets.KnownSecrets;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.observe.timeline.GroupTimeline;
import io.tidemark.internal.support.text.RecordText;
import io.tidemark.state.ReplicaRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Searches a recording for what a page would hide. It reads each record with its headers, also those that no page shows.
 *
 * @param decoder returns a record of a topic as a schema registry decodes it
 */
public record RecordedSecrets(Secrets secrets, BiFunction<String, ReplicaRecord, ReplicaRecord> decoder) {
    /** Returns true if the file has a secret, or a part that cannot be read and so may have one. */
    public boolean mayBeIn(Path file) {
        try (RecordingFile recording = new RecordingFile(file)) {
            List<RecordBatch> metadata = recording.batches(RecordingFile.METADATA);
            for (TopicImage topic : RecordedMetadata.at(Long.MAX_VALUE, metadata)
                    .image()
                    .topics()
                    .byName()
                    .values()) {
                if (areIn(topic, recording)) {
                    return true;
                }
            }
            return anyRecord(metadata, this::hasKnownValue)
                    || changesAny(secrets::hideValues, recording.header().config().values().stream());
        } catch (IOException | CorruptBatchException e) {
            return true;
        }
    }

    private boolean areIn(TopicImage topic, RecordingFile recording) throws IOException {
        Predicate<ReplicaRecord> isSecret = InternalTopics.contains(topic.name())
                ? record -> hasKnownValue(record)
                        || (topic.name().equals(InternalTopics.CONSUMER_OFFSETS) && hasSecretMetadata(record))
                : record -> hasSecret(decoder.apply(topic.name(), record));
        for (int partition : topic.partitions().keySet()) {
            if (anyRecord(
                    recording.batches(RecordingFile.nameOf(topic.id(), partition) + RecordingFile.LOG), isSecret)) {
                return true;
            }
        }
        return false;
    }

    private static boolean anyRecord(List<RecordBatch> log, Predicate<ReplicaRecord> condition) {
        for (RecordBatch batch : log) {
            for (LogRecord record : batch.isControl() ? List.<LogRecord>of() : batch.records()) {
                if (condition.test(ReplicaRecords.of(batch, record))) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean hasSecret(ReplicaRecord record) {
        KnownSecrets.noteRecord(record);
        return changesAny(
                secrets::hide,
                Stream.concat(Stream.of(record), record.headers().stream().distinct())
                        .map(Object::toString));
    }

    private boolean hasSecretMetadata(ReplicaRecord commit) {
        String metadata = GroupTimeline.metadataOf(commit);
        KnownSecrets.noteContent("metadata", metadata);
        return changesAny(secrets::hide, Stream.of(metadata));
    }

    /** Kafka's own records are binary, so the form of a secret would be found in them only by chance. */
    private boolean hasKnownValue(ReplicaRecord record) {
        return changesAny(
                secrets::hideValues, Stream.of(RecordText.shown(record.key()), RecordText.shown(record.value())));
    }

    private static boolean changesAny(UnaryOperator<String> hiding, Stream<String> texts) {
        return texts.anyMatch(text -> !hiding.apply(text).equals(text));
    }
}
