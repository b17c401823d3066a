package com.example.shop;

import static org.junit.Assert.assertEquals;

import io.strimzi.test.container.StrimziKafkaCluster;
import java.util.Map;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;

public class StrimziTest {
    private final StrimziKafkaCluster kafka = new StrimziKafkaCluster.StrimziKafkaClusterBuilder()
            .withNumberOfBrokers(2)
            .withAdditionalKafkaConfiguration(Map.of("group.initial.rebalance.delay.ms", "0"))
            .build();

    @Before
    public void start() {
        kafka.start();
    }

    @After
    public void stop() {
        kafka.stop();
    }

    @Test
    public void orderArrives() throws Exception {
        assertEquals("order-1", Orders.sendAndReceive(kafka.getBootstrapServers(), "order-1"));
    }
}
