package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.annotation.DirtiesContext;

/** The test of an application. Each subclass brings a broker. */
@SpringBootTest(classes = Billing.Shop.class, properties = "spring.kafka.consumer.auto-offset-reset=earliest")
@DirtiesContext
abstract class Billing {
    @EnableAutoConfiguration
    static class Shop {
        final BlockingQueue<String> bills = new LinkedBlockingQueue<>();

        @KafkaListener(topics = "orders", groupId = "billing")
        void onOrder(String order) {
            bills.add("bill for " + order);
        }
    }

    @Test
    void orderForTomorrowIsBilled(@Autowired KafkaTemplate<String, String> kafka, @Autowired Shop shop)
            throws Exception {
        long tomorrow = System.currentTimeMillis() + TimeUnit.DAYS.toMillis(1);
        kafka.send("orders", 0, tomorrow, "alice", "order-1").get();

        assertThat(shop.bills.poll(60, TimeUnit.SECONDS)).isEqualTo("bill for order-1");
    }
}
