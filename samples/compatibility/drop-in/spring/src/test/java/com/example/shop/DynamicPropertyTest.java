package com.example.shop;

import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.testcontainers.kafka.ConfluentKafkaContainer;

class DynamicPropertyTest extends Billing {
    private static final ConfluentKafkaContainer KAFKA = new ConfluentKafkaContainer("confluentinc/cp-kafka:7.8.0");

    @DynamicPropertySource
    static void kafka(DynamicPropertyRegistry properties) {
        KAFKA.start();
        properties.add("spring.kafka.bootstrap-servers", KAFKA::getBootstrapServers);
    }
}
