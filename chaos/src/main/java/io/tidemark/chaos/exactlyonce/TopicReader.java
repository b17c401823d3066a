package io.tidemark.chaos.exactlyonce;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.Observation.Content;
import io.tidemark.chaos.exactlyonce.Observation.Output;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Reads topics from their start with a Kafka consumer, at one isolation level. */
final class TopicReader implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(5);

    private final Consumer<byte[], byte[]> consumer;
    private final List<TopicPartition> partitions;
    private final Function<ConsumerRecord<byte[], byte[]>, Content> content;
    private final List<Output> read = new ArrayList<>();

    TopicReader(
            Cluster cluster,
            List<String> topics,
            String isolation,
            Function<ConsumerRecord<byte[], byte[]>, Content> content) {
        this.content = content;
        Map<String, Object> config = new HashMap<>(cluster.adminConfig());
        config.put("isolation.level", isolation);
        config.put("enable.auto.commit", "false");
        // A pending fetch delays close() and the request for end offsets.
        config.put("fetch.max.wait.ms", "100");
        config.put("max.poll.records", "100000");
        // Without a group, close() does not have to leave one.
        config.put("group.id", null);
        this.consumer = cluster.clients().consumer(byte[].class, byte[].class, config);
        this.partitions = topics.stream()
                .flatMap(topic -> consumer.partitionsFor(topic).stream())
                .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                .toList();
        consumer.assign(partitions);
        consumer.seekToBeginning(partitions);
    }

    /** Polls once and returns all records so far. */
    List<Output> poll() {
        for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
            read.add(new Output(
                    content.apply(record),
                    record.topic() + "-" + record.partition(),
                    record.offset(),
                    record.timestamp()));
        }
        return read;
    }

    /** Reads up to the current end of the topic and returns all records so far. */
    List<Output> readToEnd(Duration patience) {
        Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
        long deadlineNanos = System.nanoTime() + patience.toNanos();
        while (!partitions.stream()
                .allMatch(partition -> consumer.position(partition) >= ends.getOrDefault(partition, 0L))) {
            poll();
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new IllegalStateException("Reading to the end offsets " + ends + " took longer than "
                        + patience.toMillis() + " ms. Does every partition have a leader, and are all faults healed?");
            }
        }
        return read;
    }

    @Override
    public void close() {
        consumer.close();
    }
}
