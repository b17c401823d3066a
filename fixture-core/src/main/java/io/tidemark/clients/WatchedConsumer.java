package io.tidemark.clients;

import io.tidemark.clients.LocalClients.Polled;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;

/** A consumer that notes what its requests do not show: who polls it, and when. */
class WatchedConsumer<K, V> extends KafkaConsumer<K, V> {
    private final Polled polled;

    WatchedConsumer(
            Map<String, Object> settings,
            @Nullable Deserializer<K> key,
            @Nullable Deserializer<V> value,
            Polled polled) {
        super(settings, key, value);
        this.polled = polled;
    }

    @Override
    public ConsumerRecords<K, V> poll(Duration timeout) {
        polled.startNanos = System.nanoTime();
        polled.thread = Thread.currentThread();
        return super.poll(timeout);
    }
}
