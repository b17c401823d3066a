package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.annotation.DirtiesContext;

/** The test of the application. Each subclass brings a broker. */
@SpringBootTest(classes = Shop.class)
@DirtiesContext
abstract class Billing {
    @Test
    void orderIsBilled(@Autowired KafkaTemplate<String, String> kafka, @Autowired Shop shop) throws Exception {
        kafka.send("orders", "order-1");

        assertThat(shop.bills.poll(60, TimeUnit.SECONDS)).isEqualTo("bill for order-1");
    }
}
