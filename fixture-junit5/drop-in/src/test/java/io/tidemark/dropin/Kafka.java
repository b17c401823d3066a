package io.tidemark.dropin;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** What Kafka's own clients see at an address. */
record Kafka(Map<String, Object> settings) {
    static Kafka at(String address) {
        return new Kafka(Map.of("bootstrap.servers", address));
    }

    Kafka with(String name, String value) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put(name, value);
        return new Kafka(all);
    }

    /** Writes to partition 0, and returns the offset. */
    long send(String topic, String value) throws Exception {
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            return producer.send(new ProducerRecord<>(topic, 0, "key", value))
                    .get()
                    .offset();
        }
    }

    List<String> read(String topic) {
        Map<String, Object> quick = with("fetch.max.wait.ms", "10").settings;
        try (var consumer = new KafkaConsumer<>(quick, new StringDeserializer(), new StringDeserializer())) {
            TopicPartition partition = new TopicPartition(topic, 0);
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            List<String> values = new ArrayList<>();
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
            }
            return values;
        }
    }

    /** Returns each broker as {@code id@host}. */
    List<String> brokers() throws Exception {
        try (Admin admin = Admin.create(settings)) {
            return admin.describeCluster().nodes().get().stream()
                    .map(node -> node.id() + "@" + node.host())
                    .sorted()
                    .toList();
        }
    }

    Map<String, String> configOf(int broker) throws Exception {
        try (Admin admin = Admin.create(settings)) {
            ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(broker));
            Map<String, String> config = new HashMap<>();
            admin.describeConfigs(List.of(resource))
                    .all()
                    .get()
                    .get(resource)
                    .entries()
                    .forEach(entry -> config.put(entry.name(), entry.value()));
            return config;
        }
    }
}
