package com.example.shop;

import static org.testng.Assert.assertEquals;

import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;
import org.testng.annotations.AfterClass;
import org.testng.annotations.BeforeClass;
import org.testng.annotations.Test;

public class EmbeddedTest {
    private final EmbeddedKafkaKraftBroker kafka = new EmbeddedKafkaKraftBroker(1, 1, "orders");

    @BeforeClass
    public void start() {
        kafka.afterPropertiesSet();
    }

    @AfterClass
    public void stop() {
        kafka.destroy();
    }

    @Test
    public void orderArrives() throws Exception {
        assertEquals(Orders.sendAndReceive(kafka.getBrokersAsString(), "order-1"), "order-1");
    }
}
