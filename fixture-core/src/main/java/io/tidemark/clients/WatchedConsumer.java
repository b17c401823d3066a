package io.tidemark.clients;

import io.tidemark.clients.LocalClients.Polled;
import io.tidemark.clients.LocalClients.Returned;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;

/** A consumer that notes what its requests do not show: who polls it, and which records the polls have returned. */
class WatchedConsumer<K, V> extends KafkaConsumer<K, V> {
    private final Polled polled;
    private final boolean commitsAutomatically;

    WatchedConsumer(
            Map<String, Object> settings,
            @Nullable Deserializer<K> key,
            @Nullable Deserializer<V> value,
            Polled polled) {
        super(settings, key, value);
        this.polled = polled;
        this.commitsAutomatically =
                Boolean.parseBoolean(String.valueOf(settings.getOrDefault("enable.auto.commit", true))
                        .trim());
    }

    @Override
    public ConsumerRecords<K, V> poll(Duration timeout) {
        polled.startNanos = System.nanoTime();
        polled.thread = Thread.currentThread();
        ConsumerRecords<K, V> records = super.poll(timeout);
        for (TopicPartition partition : records.partitions()) {
            List<ConsumerRecord<K, V>> some = records.records(partition);
            if (commitsAutomatically && !some.isEmpty()) {
                polled.returned.put(
                        partition.toString(),
                        new Returned(some.get(some.size() - 1).offset() + 1, System.nanoTime()));
            }
        }
        return records;
    }

    @Override
    public void seek(TopicPartition partition, long offset) {
        super.seek(partition, offset);
        forget(partition);
    }

    @Override
    public void seek(TopicPartition partition, OffsetAndMetadata offset) {
        super.seek(partition, offset);
        forget(partition);
    }

    @Override
    public void seekToBeginning(Collection<TopicPartition> partitions) {
        super.seekToBeginning(partitions);
        (partitions.isEmpty() ? assignment() : partitions).forEach(this::forget);
    }

    private void forget(TopicPartition partition) {
        polled.returned.remove(partition.toString());
    }
}
