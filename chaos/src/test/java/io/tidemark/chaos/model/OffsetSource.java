package io.tidemark.chaos.model;

import io.tidemark.PartitionHandle;
import io.tidemark.chaos.model.Design.Reading;
import io.tidemark.chaos.model.Topics.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A consumer that commits offsets. */
final class OffsetSource implements Source {
    /** A commit for a topic that was deleted is retried until its time is up. */
    private static final Duration COMMIT_AFTER_FAULT = Duration.ofMillis(500);

    private final Application application;
    private final KafkaConsumer<String, String> consumer;
    private final Metric fetches;
    private final Map<TopicPartition, OffsetAndMetadata> positions = new HashMap<>();

    OffsetSource(Application application, Map<String, Object> config) {
        this.application = application;
        Design design = application.design;
        config.put("group.protocol", design.reading() == Reading.CONSUMER ? "consumer" : "classic");
        config.put("isolation.level", design.readsCommitted() ? "read_committed" : "read_uncommitted");
        config.put("enable.auto.commit", "false");
        config.put("auto.offset.reset", "earliest");
        config.put("allow.auto.create.topics", "false");
        consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        fetches = consumer.metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals("fetch-total"))
                .findFirst()
                .orElseThrow();
        if (design.reading() == Reading.ASSIGN) {
            consumer.assign(application.partitions());
            consumer.seekToBeginning(application.partitions());
            application.committed.forEach(consumer::seek);
        } else {
            consumer.subscribe(design.role().sources, new RejoinsOnlyInPoll());
        }
    }

    /** With a listener, a consumer of the newer protocol cannot give up its partitions in the background. */
    private static final class RejoinsOnlyInPoll implements ConsumerRebalanceListener {
        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}
    }

    /** A position from an earlier log can lie beyond an open transaction. */
    private record End(long readableOffset, long highWatermark) {
        boolean covers(long position) {
            return readableOffset <= position && position <= highWatermark;
        }
    }

    /** Polls up to the end of each log. */
    @Override
    public List<Entry> poll() {
        Map<TopicPartition, End> ends = new HashMap<>();
        for (TopicPartition partition : application.partitions()) {
            PartitionHandle log = application.topics.cluster.partition(partition.topic(), partition.partition());
            long highWatermark = log.highWatermark();
            ends.put(
                    partition,
                    new End(
                            application.design.readsCommitted() ? log.lastStableOffset() : highWatermark,
                            highWatermark));
        }
        List<Entry> polled = new ArrayList<>();
        pollUntil(polled, "the end of " + ends, () -> isAt(ends) && (application.isSteady || application.hasJoined()));
        // The cluster must see that it is alive, and where it is now. After a fault, the first answer may be an old
        // one.
        double leastFetches = (double) fetches.metricValue() + (application.isSteady ? 1 : 2);
        pollUntil(
                polled,
                "a fetch at the end of " + ends,
                () -> (double) fetches.metricValue() >= leastFetches && isAt(ends));
        ends.keySet()
                .forEach(partition -> positions.put(partition, new OffsetAndMetadata(consumer.position(partition))));
        return polled;
    }

    private void pollUntil(List<Entry> polled, String what, BooleanSupplier condition) {
        Wire.until(what, () -> {
            consumer.poll(Duration.ofMillis(20))
                    .forEach(record ->
                            polled.add(new Entry(record.topic(), record.partition(), record.offset(), record.value())));
            return condition.getAsBoolean();
        });
    }

    private boolean isAt(Map<TopicPartition, End> ends) {
        try {
            return consumer.assignment().equals(ends.keySet())
                    && ends.entrySet().stream()
                            .allMatch(end ->
                                    end.getValue().covers(consumer.position(end.getKey(), Duration.ofMillis(5))));
        } catch (TimeoutException | IllegalStateException e) {
            // It is looking for its position, or has just lost the partition.
            return false;
        }
    }

    @Override
    public boolean commit() {
        return commit(() -> consumer.commitSync(positions, application.isSteady ? Wire.PATIENCE : COMMIT_AFTER_FAULT));
    }

    boolean commitIn(Producer<?, ?> transaction) {
        return commit(() -> {
            transaction.sendOffsetsToTransaction(positions, consumer.groupMetadata());
            transaction.commitTransaction();
        });
    }

    private boolean commit(Runnable call) {
        try {
            call.run();
            positions.forEach((partition, position) -> application.committed.put(partition, position.offset()));
            application.knowsOffsets = true;
            return true;
        } catch (KafkaException e) {
            if (!application.wasDisturbed) {
                throw e;
            }
            application.knowsOffsets = false;
            return false;
        }
    }

    int generation() {
        return consumer.groupMetadata().generationId();
    }

    @Override
    public void close() {
        consumer.close();
    }
}
