package com.example.shop;

import io.micronaut.configuration.kafka.annotation.KafkaClient;
import io.micronaut.configuration.kafka.annotation.Topic;

@KafkaClient
public interface Orders {
    @Topic("orders")
    void place(String order);
}
