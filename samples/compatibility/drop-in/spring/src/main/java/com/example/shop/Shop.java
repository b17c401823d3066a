package com.example.shop;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.kafka.annotation.KafkaListener;

/** Writes a bill for each order. */
@SpringBootApplication
public class Shop {
    final BlockingQueue<String> bills = new LinkedBlockingQueue<>();

    @KafkaListener(topics = "orders")
    void onOrder(String order) {
        bills.add("bill for " + order);
    }
}
