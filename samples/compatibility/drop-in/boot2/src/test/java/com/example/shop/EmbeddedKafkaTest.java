package com.example.shop;

import org.springframework.kafka.test.context.EmbeddedKafka;

@EmbeddedKafka(topics = "orders", bootstrapServersProperty = "spring.kafka.bootstrap-servers")
class EmbeddedKafkaTest extends Billing {}
