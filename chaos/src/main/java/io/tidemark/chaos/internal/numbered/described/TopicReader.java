package io.tidemark.chaos.internal.numbered.described;

import io.tidemark.Cluster;
import io.tidemark.chaos.internal.numbered.described.Observation.Content;
import io.tidemark.chaos.internal.numbered.described.Observation.Output;
import io.tidemark.chaos.internal.time.SystemTime;
import io.tidemark.internal.support.waiting.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Reads topics from their start with a Kafka consumer, at one isolation level. */
public final class TopicReader implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(5);
    private static final Duration PARTITION_CHECK = Duration.ofMillis(500);

    private final Cluster cluster;
    private final List<String> topics;
    private final Consumer<byte[], byte[]> consumer;
    private final List<TopicPartition> partitions = new ArrayList<>();
    private final Function<ConsumerRecord<byte[], byte[]>, List<Content>> content;
    private final List<Output> read = new ArrayList<>();
    private long checkedNanos = SystemTime.nanos();

    public TopicReader(
            Cluster cluster,
            List<String> topics,
            String isolation,
            Function<ConsumerRecord<byte[], byte[]>, List<Content>> content) {
        this.cluster = cluster;
        this.topics = topics;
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
        // The question would create the topic, and Kafka Streams refuses a changelog with other partitions than its
        // own.
        add(topics.stream()
                .filter(topic ->
                        !topic.endsWith("-changelog") || cluster.topics().contains(topic))
                .flatMap(topic -> consumer.partitionsFor(topic).stream())
                .map(partition -> new TopicPartition(partition.topic(), partition.partition())));
    }

    private void add(Stream<TopicPartition> existing) {
        List<TopicPartition> added =
                existing.filter(partition -> !partitions.contains(partition)).toList();
        if (!added.isEmpty()) {
            partitions.addAll(added);
            consumer.assign(partitions);
            consumer.seekToBeginning(added);
        }
    }

    /** Asks the nodes, because the consumer keeps its metadata for minutes. */
    private void addNewPartitions() {
        checkedNanos = SystemTime.nanos();
        add(cluster.partitionsNow().stream()
                .filter(state -> topics.contains(state.topic()))
                .map(state -> new TopicPartition(state.topic(), state.partition())));
    }

    /** Polls once and returns all records so far. */
    public List<Output> poll() {
        if (SystemTime.nanos() - checkedNanos > PARTITION_CHECK.toNanos()) {
            addNewPartitions();
        }
        if (partitions.isEmpty() && topics.stream().allMatch(topic -> topic.endsWith("-changelog"))) {
            return read;
        }
        for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
            String partition = record.topic() + "-" + record.partition();
            content.apply(record)
                    .forEach(one -> read.add(new Output(one, partition, record.offset(), record.timestamp())));
        }
        return read;
    }

    /** Reads up to the current end of the topic and returns all records so far. */
    public List<Output> readToEnd(Duration patience) {
        addNewPartitions();
        Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
        Deadline deadline = Deadline.after(patience);
        while (!partitions.stream()
                .allMatch(partition -> consumer.position(partition) >= ends.getOrDefault(partition, 0L))) {
            poll();
            if (deadline.hasPassed()) {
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
