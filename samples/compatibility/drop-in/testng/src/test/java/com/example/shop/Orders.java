package com.example.shop;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.kafka.test.utils.KafkaTestUtils;

final class Orders {
    private Orders() {}

    /** Writes an order, and returns what a new group reads. */
    static String sendAndReceive(String address, String order) throws Exception {
        Map<String, Object> writing = Map.of("bootstrap.servers", address);
        try (var producer = new KafkaProducer<>(writing, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", order)).get();
        }
        Map<String, Object> reading =
                Map.of("bootstrap.servers", address, "group.id", "billing", "auto.offset.reset", "earliest");
        try (var consumer = new KafkaConsumer<>(reading, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            return KafkaTestUtils.getSingleRecord(consumer, "orders", Duration.ofSeconds(60))
                    .value();
        }
    }
}
