package io.tidemark.internal.content.secrets;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.protocol.MetadataRecordSerde;
import io.tidemark.broker.protocol.VersionedMessage;
import io.tidemark.broker.protocol.metadata.ConfigRecord;
import io.tidemark.broker.protocol.metadata.UserScramCredentialRecord;
import io.tidemark.broker.record.CorruptBatchException;
import io.tidemark.broker.record.LogRecord;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.RecordBatchBuilder;
import io.tidemark.broker.record.RetainedBatch;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.internal.content.files.ReplicaFiles;
import io.tidemark.internal.content.records.ReplicaRecords;
import io.tidemark.state.ReplicaRecord;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Finds and hides the secrets in logs. Offsets, times and the state of producers stay as they are. */
public final class StoredSecrets {
    /** Far above the size of a config topic of Kafka Connect. */
    private static final long MOST_BYTES = 16L << 20;

    private StoredSecrets() {}

    /**
     * Reads the dynamic configs and the configs of connectors that a node has stored.
     *
     * @param folders returns the node's folder for the name of a partition
     */
    public static void forEachConfig(Function<String, Path> folders, BiConsumer<String, String> take) {
        Set<String> compacted = new TreeSet<>();
        forEachRecord(folders.apply(InternalTopics.CLUSTER_METADATA + "-0"), record -> {
            if (metadataOf(record).message() instanceof ConfigRecord config) {
                String value = Objects.requireNonNullElse(config.value(), "");
                take.accept(config.name(), value);
                if (config.name().equals("cleanup.policy") && value.equals("compact")) {
                    compacted.add(config.resourceName());
                }
            }
        });
        compacted.stream()
                .map(topic -> folders.apply(topic + "-0"))
                .filter(folder -> ReplicaFiles.sizeInBytes(folder) <= MOST_BYTES)
                .forEach(folder -> forEachRecord(folder, record -> ConnectRecords.forEachConfig(record, take)));
    }

    private static void forEachRecord(Path folder, Consumer<LogRecord> take) {
        ReplicaFiles.forEachIntactBatch(folder, batch -> {
            if (!batch.isControl()) {
                batch.records().forEach(take);
            }
        });
    }

    /** Returns the names of the settings that connectors lack at the end of a recorded log, by connector. */
    public static Map<String, SortedSet<String>> hiddenSettings(List<RecordBatch> log) {
        Map<String, SortedSet<String>> byConnector = new TreeMap<>();
        try {
            log.stream()
                    .filter(batch -> !batch.isControl())
                    .flatMap(StoredSecrets::recordsOf)
                    .forEach(record -> ConnectRecords.trackHidden(record, byConnector));
        } catch (CorruptBatchException e) {
            // The records of an application need not be readable in this JVM.
            return Map.of();
        }
        return byConnector;
    }

    /** Returns a batch of the metadata log in which secret configs are unset and SCRAM credentials are empty. */
    public static RecordBatch hideInMetadata(RecordBatch batch, Secrets secrets) {
        return changed(batch, record -> {
            VersionedMessage read = metadataOf(record);
            if (read.message() instanceof ConfigRecord config && SecretRule.hides(config, secrets)) {
                config.setValue(null);
            } else if (read.message() instanceof UserScramCredentialRecord credential) {
                credential.setSalt(new byte[0]).setStoredKey(new byte[0]).setServerKey(new byte[0]);
            } else {
                // The record of a delegation token has no HMAC: brokers compute it with a secret config.
                return record;
            }
            ByteBuf value = wrapped(MetadataRecordSerde.write(read.message(), read.version()));
            return new LogRecord(
                    record.offset(), record.timestamp(), record.sequence(), record.key(), value, record.headers());
        });
    }

    private static VersionedMessage metadataOf(LogRecord record) {
        return MetadataRecordSerde.read(Objects.requireNonNull(record.value()).duplicate());
    }

    /** Returns a batch of a topic without the secrets that Kafka Connect has written. */
    public static RecordBatch hide(RecordBatch batch, Secrets secrets) {
        try {
            return changed(batch, record -> ConnectRecords.hide(record, secrets));
        } catch (CorruptBatchException e) {
            // The records of an application need not be readable in this JVM.
            return batch;
        }
    }

    /** Returns a record without the secrets that Kafka Connect has written into its key or value. */
    public static ReplicaRecord hide(ReplicaRecord record, Secrets secrets) {
        LogRecord stored = new LogRecord(
                record.offset(),
                record.timestampMs(),
                RecordBatch.NO_SEQUENCE,
                wrapped(record.key()),
                wrapped(record.value()),
                List.of());
        LogRecord shown = ConnectRecords.hide(stored, secrets);
        if (shown.equals(stored)) {
            return record;
        }
        ByteBuf batch = new RecordBatchBuilder()
                .leaderEpoch(record.leaderEpoch())
                .producer(record.producerId(), record.producerEpoch(), RecordBatch.NO_SEQUENCE)
                .add(record.timestampMs(), null, null)
                .build();
        return ReplicaRecords.of(new RecordBatch(batch, 0), shown).withOutcome(record.transactionOutcome());
    }

    private static RecordBatch changed(RecordBatch batch, UnaryOperator<LogRecord> change) {
        if (batch.isControl()
                || recordsOf(batch).allMatch(record -> change.apply(record).equals(record))) {
            return batch;
        }
        long deleteHorizonMs = batch.hasDeleteHorizon() ? batch.baseTimestamp() : RecordBatch.NO_TIMESTAMP;
        return new RecordBatch(
                RetainedBatch.of(batch, recordsOf(batch).map(change).toList(), deleteHorizonMs), 0);
    }

    private static Stream<LogRecord> recordsOf(RecordBatch batch) {
        return StreamSupport.stream(batch.records().spliterator(), false);
    }

    private static @Nullable ByteBuf wrapped(byte @Nullable [] bytes) {
        return bytes == null ? null : Unpooled.wrappedBuffer(bytes);
    }
}
