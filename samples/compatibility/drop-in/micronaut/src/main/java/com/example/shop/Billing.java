package com.example.shop;

import io.micronaut.configuration.kafka.annotation.KafkaListener;
import io.micronaut.configuration.kafka.annotation.OffsetReset;
import io.micronaut.configuration.kafka.annotation.Topic;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

@KafkaListener(groupId = "billing", offsetReset = OffsetReset.EARLIEST)
public class Billing {
    public final BlockingQueue<String> bills = new LinkedBlockingQueue<>();

    @Topic("orders")
    void bill(String order) {
        bills.add("bill for " + order);
    }
}
