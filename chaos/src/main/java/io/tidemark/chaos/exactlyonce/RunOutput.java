package io.tidemark.chaos.exactlyonce;

import io.tidemark.PartitionHandle;
import io.tidemark.chaos.exactlyonce.Observation.Output;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** Reads what the application has written for the input of a run, from its topics or its sink. */
final class RunOutput implements AutoCloseable {
    private final ExactlyOnce settings;
    private final SeededInput input;
    private @Nullable TopicReader reader;

    RunOutput(ExactlyOnce settings, SeededInput input) {
        this.settings = settings;
        this.input = input;
    }

    /** Begins to read. Called when the application has started, which may have created its topics or added partitions. */
    void open() {
        if (settings.sink == null) {
            reader = new TopicReader(settings.cluster, settings.outputs, "read_committed", settings.format::read);
        }
    }

    /** Returns the part of the output that consumers with {@code read_committed} can read so far. */
    List<Output> visible() {
        return ofRun(reader == null ? rows() : reader.poll());
    }

    List<Output> readToEnd() {
        return ofRun(reader == null ? rows() : reader.readToEnd(settings.patience));
    }

    private List<Output> rows() {
        List<Output> rows = new ArrayList<>();
        Objects.requireNonNull(settings.sink)
                .get()
                .forEach(row -> rows.add(new Output(row, Output.SINK, rows.size(), -1)));
        return rows;
    }

    private List<Output> ofRun(List<Output> all) {
        return all.stream()
                .filter(output -> settings.promise.isAggregation() || input.hasSent(output.number()))
                .toList();
    }

    /** Returns the output records in the logs of all brokers, those of leaders first. */
    List<Output> inLogs() {
        List<Output> found = new ArrayList<>();
        for (PartitionState partition : settings.cluster.partitionsNow()) {
            if (reader != null && settings.outputs.contains(partition.topic())) {
                PartitionHandle handle = settings.cluster.partition(partition.topic(), partition.partition());
                partition.replicaIds().stream()
                        .sorted(Comparator.comparing(
                                broker -> partition.leader().orElse(-1) == broker ? 0 : 1))
                        .forEach(broker -> handle.recordsOn(broker)
                                .forEach(record -> found.add(output(partition, broker, record))));
            }
        }
        return ofRun(found);
    }

    private Output output(PartitionState partition, int broker, ReplicaRecord record) {
        ConsumerRecord<byte[], byte[]> asRead = new ConsumerRecord<>(
                partition.topic(), partition.partition(), record.offset(), record.key(), record.value());
        record.headers().forEach(header -> asRead.headers().add(header.name(), header.value()));
        return new Output(
                settings.format.read(asRead),
                partition.name(),
                record.offset(),
                broker,
                record.timestampMs(),
                record.producerId(),
                record.producerEpoch(),
                record.transactionOutcome());
    }

    @Override
    public void close() {
        if (reader != null) {
            reader.close();
        }
    }
}
