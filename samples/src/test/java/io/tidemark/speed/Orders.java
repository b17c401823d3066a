package io.tidemark.speed;

import io.tidemark.Cluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Writes numbered orders, and reads them as a test does without Tidemark's assertions. */
final class Orders {
    record Order(String id, int amount, String currency, String customer, String note) {}

    private Orders() {}

    static String key(int number) {
        return "order-" + number;
    }

    /** Returns about 100 bytes of JSON, and the padding. */
    static String value(int number, int padding) {
        return "{\"id\":\"" + key(number) + "\",\"amount\":" + number % 997 + ",\"currency\":\"EUR\",\"customer\":\"c-"
                + number % 5_000 + "\",\"note\":\"thank you" + "x".repeat(padding) + "\"}";
    }

    /** Writes the orders with the numbers from {@code from} up to, but without, {@code to}. */
    static void write(Cluster cluster, String topic, int from, int to, int padding) {
        AtomicReference<Exception> failure = new AtomicReference<>();
        try (var producer = cluster.clients().producer(String.class, String.class, Map.of("linger.ms", "5"))) {
            for (int number = from; number < to; number++) {
                var _ = producer.send(
                        new ProducerRecord<>(topic, key(number), value(number, padding)),
                        (written, error) -> failure.compareAndSet(null, error));
            }
            producer.flush();
        }
        if (failure.get() != null) {
            throw new IllegalStateException("An order was not written", failure.get());
        }
    }

    /** Reads the committed records of a topic with a new consumer that is tuned for this job and joins no group. */
    static void read(Cluster cluster, String topic, Consumer<ConsumerRecord<String, String>> take) {
        read(cluster, topic, Map.of(), take);
    }

    /** @param starts the offsets at which it begins in some partitions */
    static void read(
            Cluster cluster,
            String topic,
            Map<TopicPartition, Long> starts,
            Consumer<ConsumerRecord<String, String>> take) {
        Map<String, Object> config = new HashMap<>(cluster.clientConfig());
        config.put("isolation.level", "read_committed");
        config.put("fetch.max.wait.ms", "10");
        config.put("max.poll.records", "5000");
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            List<TopicPartition> all = consumer.partitionsFor(topic).stream()
                    .map(partition -> new TopicPartition(topic, partition.partition()))
                    .toList();
            consumer.assign(all);
            consumer.seekToBeginning(all);
            starts.forEach(consumer::seek);
            Map<TopicPartition, Long> ends = consumer.endOffsets(all);
            while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
                consumer.poll(Duration.ofMillis(20)).forEach(take);
            }
        }
    }
}
