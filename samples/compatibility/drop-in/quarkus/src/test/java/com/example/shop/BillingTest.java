package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.kafka.InjectKafkaCompanion;
import io.quarkus.test.kafka.KafkaCompanionResource;
import io.smallrye.reactive.messaging.kafka.companion.KafkaCompanion;
import java.time.Duration;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

@QuarkusTest
@QuarkusTestResource(value = KafkaCompanionResource.class, restrictToAnnotatedClass = true)
class BillingTest {
    @InjectKafkaCompanion
    KafkaCompanion kafka;

    @Test
    void orderIsBilled() {
        kafka.produceStrings().fromRecords(new ProducerRecord<>("shop.orders", "30"));

        var bills = kafka.consumeStrings().fromTopics("bills", 1).awaitCompletion(Duration.ofMinutes(1));

        assertEquals("bill for 30", bills.getFirstRecord().value());
    }

    @Test
    void topicsHaveTheirPartitions() {
        var topics = kafka.topics().describe("shop.orders", "bills");

        assertEquals(3, topics.get("shop.orders").partitions().size());
        assertEquals(2, topics.get("bills").partitions().size());
    }
}
