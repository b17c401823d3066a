package io.tidemark.beside;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.buffer.Unpooled;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.BufferRecords;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.RecordBatchBuilder;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Flips one bit in each of many equal logs, and compares the files that the cleaners of Tidemark and Apache Kafka leave. */
@Tag("long")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DamagedLogsBesideKafkaIT {
    /** The keys of each batch. Compaction removes the first batch, rewrites the second, and copies the third. */
    private static final List<String> BATCHES = List.of("a", "ab", "a");

    private static final int RECORD_BYTES = 9;
    private static final int CHECKSUM_POSITION = 17;
    private static final String SEGMENT = "00000000000000000000.log";

    @Test
    void oursCompactsWhatKafkaCompacts(@TempDir Path parent) throws Exception {
        Map<Integer, String> byOurs = compacted(parent, false);

        assertThat(byOurs).containsExactlyEntriesOf(compacted(parent, true));
        assertThat(byOurs.get(CHECKSUM_POSITION)).startsWith("from offset 1");
        assertThat(byOurs.get(RecordBatch.HEADER_BYTES + RECORD_BYTES - 1))
                .as("with a negative number of headers")
                .startsWith("from offset 0");
    }

    /** Returns those of the checksums and of all bytes of the records. */
    private static List<Integer> positions() {
        List<Integer> positions = new ArrayList<>();
        int position = 0;
        for (String keys : BATCHES) {
            positions.add(position + CHECKSUM_POSITION);
            position += RecordBatch.HEADER_BYTES;
            for (int i = 0; i < keys.length() * RECORD_BYTES; i++) {
                positions.add(position++);
            }
        }
        return positions;
    }

    private static Map<Integer, String> compacted(Path parent, boolean isKafka) throws Exception {
        List<String> settings = List.of("log.cleaner.backoff.ms=20", "log.cleaner.dedupe.buffer.size=2000000");
        try (AdminServer server = AdminServer.start(parent, isKafka, settings);
                RawConnection connection = new RawConnection(server.folder().bootstrapServers())) {
            for (int position : positions()) {
                server.script()
                        .ask(
                                ApiKey.CREATE_TOPICS,
                                "{topics: [{name: 'at" + position
                                        + "', numPartitions: 1, replicationFactor: 1, configs: [{name: 'retention.ms', value: '-1'}]}]}");
            }
            server.script().awaitChanges();
            Map<Integer, String> files = new TreeMap<>();
            for (int position : positions()) {
                String topic = "at" + position;
                for (String keys : BATCHES) {
                    write(connection, topic, keys, 0);
                }
                // Its time begins a new segment.
                write(connection, topic, "z", Duration.ofDays(30).toMillis());
                Path segment = server.folder().file(topic + "-0", SEGMENT);
                flipBit(segment, position);
                compact(server, topic);
                byte[] bytes = Files.readAllBytes(segment);
                files.put(
                        position,
                        "from offset " + Unpooled.wrappedBuffer(bytes).getLong(0) + ": "
                                + HexFormat.of().formatHex(bytes));
            }
            return files;
        }
    }

    private static void write(RawConnection connection, String topic, String keys, long timestampMs)
            throws IOException {
        RecordBatchBuilder batch = new RecordBatchBuilder();
        keys.chars().forEach(key -> batch.add(1_000 + timestampMs, new byte[] {(byte) key}, "v".getBytes(UTF_8)));
        connection.ask(
                ApiKey.PRODUCE,
                9,
                new ProduceRequest()
                        .setAcks((short) -1)
                        .setTimeoutMs(30_000)
                        .setTopicData(List.of(new ProduceRequest.TopicProduceData()
                                .setName(topic)
                                .setPartitionData(List.of(new ProduceRequest.PartitionProduceData()
                                        .setRecords(new BufferRecords(batch.build())))))));
    }

    private static void flipBit(Path segment, int position) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
            file.seek(position);
            int old = file.read();
            file.seek(position);
            file.write(old ^ 1);
        }
    }

    /** A cleaner names the partition in its checkpoint when it has finished, and in a warning when it gives up. */
    private static void compact(AdminServer server, String topic) throws IOException {
        Path checkpoint = server.folder().path().resolve("cleaner-offset-checkpoint");
        int printed = server.process().output().length();
        server.script()
                .ask(
                        ApiKey.INCREMENTAL_ALTER_CONFIGS,
                        "{resources: [{resourceType: 2, resourceName: '" + topic
                                + "', configs: [{name: 'cleanup.policy', value: 'compact'}]}]}");
        await("the cleaner of " + topic)
                .atMost(Duration.ofMinutes(1))
                .pollInterval(AdminScript.BACKOFF)
                .until(() -> (Files.exists(checkpoint)
                                && Files.readAllLines(checkpoint).contains(topic + " 0 4"))
                        || server.process().output().indexOf(topic + "-0", printed) >= 0);
    }
}
