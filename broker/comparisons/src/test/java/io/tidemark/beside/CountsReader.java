package io.tidemark.beside;

import io.tidemark.Cluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;

/** Reads the counts from the start of their topic while they are written, at one isolation level. */
final class CountsReader {
    private final Consumer<String, Long> consumer;
    private final List<TopicPartition> partitions = new ArrayList<>();
    private final Map<String, List<Long>> counts = new TreeMap<>();
    private int size;

    CountsReader(Cluster cluster, String isolation) {
        this(cluster.clients().consumer(String.class, Long.class, Map.of("isolation.level", isolation)));
    }

    CountsReader(Consumer<String, Long> consumer) {
        this.consumer = consumer;
        for (PartitionInfo partition : consumer.partitionsFor(StreamsCounter.COUNTS)) {
            partitions.add(new TopicPartition(partition.topic(), partition.partition()));
        }
        consumer.assign(partitions);
        consumer.seekToBeginning(partitions);
    }

    /** Reads the available records and returns the total number so far. */
    int read() {
        for (ConsumerRecord<String, Long> record : consumer.poll(Duration.ofMillis(50))) {
            counts.computeIfAbsent(record.key(), key -> new ArrayList<>()).add(record.value());
            size++;
        }
        return size;
    }

    /** Reads the available records and returns true if the end is reached. */
    boolean isAtEnd() {
        read();
        Map<TopicPartition, Long> positions = new HashMap<>();
        partitions.forEach(partition -> positions.put(partition, consumer.position(partition)));
        return positions.equals(consumer.endOffsets(partitions));
    }

    /** Returns the counts of each key, in order. */
    Map<String, List<Long>> counts() {
        return counts;
    }

    int size() {
        return size;
    }
}
