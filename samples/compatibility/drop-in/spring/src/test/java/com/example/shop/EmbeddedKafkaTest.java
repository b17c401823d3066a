package com.example.shop;

import org.springframework.kafka.test.context.EmbeddedKafka;

@EmbeddedKafka(topics = "orders", brokerProperties = "auto.create.topics.enable=false")
class EmbeddedKafkaTest extends Billing {}
