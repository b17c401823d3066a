package com.example.shop;

import static org.testng.Assert.assertEquals;

import io.strimzi.test.container.StrimziKafkaCluster;
import org.testng.annotations.AfterClass;
import org.testng.annotations.BeforeClass;
import org.testng.annotations.Test;

public class StrimziTest {
    private final StrimziKafkaCluster kafka = new StrimziKafkaCluster.StrimziKafkaClusterBuilder()
            .withNumberOfBrokers(2)
            .build();

    @BeforeClass
    public void start() {
        kafka.start();
    }

    @AfterClass
    public void stop() {
        kafka.stop();
    }

    @Test
    public void orderArrives() throws Exception {
        assertEquals(Orders.sendAndReceive(kafka.getBootstrapServers(), "order-1"), "order-1");
    }
}
