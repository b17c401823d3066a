package com.example.shop;

import static org.junit.Assert.assertEquals;

import org.junit.ClassRule;
import org.junit.Test;
import org.springframework.kafka.test.rule.EmbeddedKafkaRule;

public class EmbeddedRuleTest {
    @ClassRule
    public static final EmbeddedKafkaRule KAFKA = new EmbeddedKafkaRule(1, true, "orders");

    @Test
    public void orderArrives() throws Exception {
        assertEquals("order-1", Orders.sendAndReceive(KAFKA.getEmbeddedKafka().getBrokersAsString(), "order-1"));
    }
}
