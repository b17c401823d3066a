package io.tidemark.samples.connect;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

/**
 * The connector under test. It writes payments to a file in batches of ten, and lets Kafka Connect commit only the
 * offsets of written batches. Without {@code preCommit}, a crash would lose the payments of the open batch.
 */
public final class LedgerSink extends SinkConnector {
    private static final int BATCH_SIZE = 10;

    private Map<String, String> config = Map.of();

    @Override
    public String version() {
        return "1";
    }

    @Override
    public ConfigDef config() {
        return new ConfigDef();
    }

    @Override
    public void start(Map<String, String> config) {
        this.config = config;
    }

    @Override
    public Class<? extends Task> taskClass() {
        return Batching.class;
    }

    @Override
    public List<Map<String, String>> taskConfigs(int most) {
        return List.of(config);
    }

    @Override
    public void stop() {}

    public static final class Batching extends SinkTask {
        private final List<SinkRecord> batch = new ArrayList<>();
        private final Map<TopicPartition, OffsetAndMetadata> written = new HashMap<>();
        private Path ledger;

        @Override
        public void start(Map<String, String> config) {
            ledger = Path.of(config.get("file"));
        }

        @Override
        public void put(Collection<SinkRecord> records) {
            for (SinkRecord record : records) {
                batch.add(record);
                if (batch.size() == BATCH_SIZE) {
                    writeBatch();
                }
            }
        }

        private void writeBatch() {
            List<String> lines =
                    batch.stream().map(record -> record.value().toString()).toList();
            try {
                Files.write(ledger, lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            batch.forEach(record -> written.put(
                    new TopicPartition(record.topic(), record.kafkaPartition()),
                    new OffsetAndMetadata(record.kafkaOffset() + 1)));
            batch.clear();
        }

        @Override
        public Map<TopicPartition, OffsetAndMetadata> preCommit(Map<TopicPartition, OffsetAndMetadata> received) {
            return Map.copyOf(written);
        }

        /** The next owner of a partition reads the payments of the open batch again. */
        @Override
        public void close(Collection<TopicPartition> partitions) {
            batch.removeIf(record -> partitions.contains(new TopicPartition(record.topic(), record.kafkaPartition())));
            partitions.forEach(written::remove);
        }

        @Override
        public String version() {
            return "1";
        }

        @Override
        public void stop() {}
    }
}
