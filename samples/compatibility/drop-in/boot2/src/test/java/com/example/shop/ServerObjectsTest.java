package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.context.EmbeddedKafka;

/** Needs the original, and gets it. */
@EmbeddedKafka
class ServerObjectsTest {
    @Test
    void serverRuns(EmbeddedKafkaBroker broker) {
        broker.addTopics("orders");

        assertThat(broker.getKafkaServers()).hasSize(1);
    }
}
