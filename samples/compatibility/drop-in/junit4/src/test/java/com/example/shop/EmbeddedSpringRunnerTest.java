package com.example.shop;

import static org.junit.Assert.assertEquals;

import org.junit.Test;
import org.junit.runner.RunWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.junit4.SpringRunner;

@RunWith(SpringRunner.class)
@EmbeddedKafka(topics = "orders")
@DirtiesContext
public class EmbeddedSpringRunnerTest {
    @Configuration
    static class Shop {}

    @Autowired
    private EmbeddedKafkaBroker broker;

    @Test
    public void orderArrives() throws Exception {
        assertEquals("order-1", Orders.sendAndReceive(broker.getBrokersAsString(), "order-1"));
    }
}
