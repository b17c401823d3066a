package io.tidemark.broker.log;

import static io.tidemark.broker.log.LogBench.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.record.AppendOrigin;
import io.tidemark.broker.record.RecordsRejectedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.record.internal.CompressionType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Appends the same damaged batches to Apache Kafka's log and to Tidemark's, with several topic configs. */
class ValidationBesideKafkaTest {
    private static final String HOUR_MS = "3600000";
    private static final List<Map<String, String>> SETTINGS = List.of(
            Map.of(),
            Map.of("cleanup.policy", "compact"),
            Map.of("message.timestamp.type", "LogAppendTime"),
            Map.of("message.timestamp.type", "LogAppendTime", "cleanup.policy", "compact"),
            Map.of("message.timestamp.before.max.ms", HOUR_MS),
            Map.of("message.timestamp.before.max.ms", HOUR_MS, "cleanup.policy", "compact"),
            Map.of("compression.type", "uncompressed"),
            Map.of("compression.type", "gzip"),
            Map.of("compression.type", "zstd", "message.timestamp.type", "LogAppendTime"),
            Map.of("max.decompressed.message.bytes", "1000"),
            Map.of("max.message.bytes", "1000"));

    /**
     * Damages that Kafka rejects only if it recompresses the batch: it then rebuilds the batch, and its builder fails
     * on values that no client writes. Tidemark copies the records unchanged.
     */
    private static final Set<String> ACCEPTED_WHERE_COMPRESSED_ANEW = Set.of(
            "attributes 0x8",
            "attributes 0x10",
            "attributes 0x18",
            "attributes 0x48",
            "a producer without an epoch",
            "a negative timestamp",
            "a timestamp that runs over",
            "base timestamp -4",
            "base timestamp at the end of time");

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void damagedBatchesEndAsTheyDoInKafka(CompressionType codec) throws IOException {
        Map<String, byte[]> batches = DamagedBatches.of(codec);
        Map<String, String> differences = new LinkedHashMap<>();
        for (Map<String, String> settings : SETTINGS) {
            compare(settings, batches, differences);
        }
        assertThat(differences).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void batchesWithAnyByteChangedEndAsTheyDoInKafka(CompressionType codec) throws IOException {
        Map<String, String> differences = new LinkedHashMap<>();
        Map<String, byte[]> batches = DamagedBatches.withEachByteChanged(codec);
        compare(Map.of(), batches, differences);
        // A listed departure: with its highest bit set, the end mark of an LZ4 frame is an empty block, and Kafka
        // ignores that bit.
        int lastByte = batches.values().iterator().next().length - 1;
        assertThat(differences.keySet())
                .isEqualTo(codec == CompressionType.LZ4 ? Set.of("{} byte " + lastByte + " xor 128") : Set.of());
    }

    /** Listed departures. */
    @Test
    void lz4FramesAreReadByTheirSpecification() throws IOException {
        List<byte[]> batches = List.of(
                DamagedBatches.withLz4ContentChecksum(true),
                DamagedBatches.withLz4ContentChecksum(false),
                DamagedBatches.withSkippableLz4Frame());
        List<Boolean> isAcceptedByKafka = new ArrayList<>();
        List<Boolean> isAcceptedHere = new ArrayList<>();
        try (ReferenceLog theirs = new ReferenceLog(folder.resolve("kafka"), Map.of(), NOW);
                LogBench ours = LogBench.in(folder.resolve("tidemark"))) {
            for (byte[] batch : batches) {
                isAcceptedByKafka.add(theirs.append(batch).error() == 0);
                isAcceptedHere.add(append(ours.log, batch).error() == 0);
            }
        }

        assertThat(isAcceptedByKafka).containsExactly(true, true, false);
        assertThat(isAcceptedHere).containsExactly(true, false, true);
    }

    private void compare(Map<String, String> settings, Map<String, byte[]> batches, Map<String, String> differences)
            throws IOException {
        Path place = folder.resolve("settings-" + settings.hashCode());
        List<String> pairs = new ArrayList<>();
        settings.forEach((name, value) -> pairs.addAll(List.of(name, value)));
        try (ReferenceLog theirs = new ReferenceLog(place.resolve("kafka"), settings, NOW);
                LogBench ours = LogBench.in(place.resolve("tidemark"), pairs.toArray(new String[0]))) {
            for (Map.Entry<String, byte[]> batch : batches.entrySet()) {
                AppendOutcome expected = theirs.append(batch.getValue());
                AppendOutcome actual = append(ours.log, batch.getValue());
                boolean isKnown = settings.containsKey("compression.type")
                        && actual.error() == 0
                        && ACCEPTED_WHERE_COMPRESSED_ANEW.contains(batch.getKey());
                if (!actual.isLike(expected) && !isKnown) {
                    differences.put(
                            settings + " " + batch.getKey(),
                            "\n    Kafka: " + expected + "\n    here:  " + actual + "\n");
                }
                if (ours.log.logEndOffset() != theirs.logEndOffset()) {
                    ours.log.truncateFullyAndStartAt(theirs.logEndOffset());
                }
            }
        }
    }

    private static AppendOutcome append(PartitionLog log, byte[] batch) throws IOException {
        ByteBuf records = Unpooled.wrappedBuffer(batch.clone());
        long before = log.logEndOffset();
        try {
            AppendResult result = log.appendAsLeader(records, 0, AppendOrigin.CLIENT, NOW);
            byte[] stored = ByteBufUtil.getBytes(
                    log.reader().read(before, 1, log.logEndOffset(), true).toByteBuf());
            return AppendOutcome.appended(result.logAppendTimeMs(), log.logEndOffset() - before, stored);
        } catch (RecordsRejectedException e) {
            List<Integer> indexes = e.recordErrors().stream()
                    .map(RecordsRejectedException.RecordError::batchIndex)
                    .toList();
            return AppendOutcome.refused(e.errorCode().code(), indexes, e.getMessage());
        }
    }
}
