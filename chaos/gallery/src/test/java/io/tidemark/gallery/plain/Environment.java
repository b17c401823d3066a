package io.tidemark.gallery.plain;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * What an instance of an application is deployed with.
 *
 * @param hasMistake selects the wrong application of a pair
 */
public record Environment(int instance, Map<String, String> kafka, String jdbcUrl, boolean hasMistake) {
    Map<String, Object> config(Map<String, ?> more) {
        Map<String, Object> config = new HashMap<>(kafka);
        config.put("client.id", "billing-" + instance);
        config.putAll(more);
        return config;
    }

    Consumer<String, String> consumer() {
        Map<String, ?> settings = Map.of(
                "group.id", "billing",
                "enable.auto.commit", "false",
                "auto.offset.reset", "earliest",
                "isolation.level", "read_committed");
        return new KafkaConsumer<>(config(settings), new StringDeserializer(), new StringDeserializer());
    }

    Producer<String, String> producer(Map<String, ?> settings) {
        return new KafkaProducer<>(config(settings), new StringSerializer(), new StringSerializer());
    }
}
