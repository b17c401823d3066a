package com.example.shop;

import static org.junit.Assert.assertEquals;

import org.junit.ClassRule;
import org.junit.Test;
import org.testcontainers.containers.KafkaContainer;
import org.testcontainers.utility.DockerImageName;

@SuppressWarnings("deprecation")
public class ContainerRuleTest {
    @ClassRule
    public static final KafkaContainer KAFKA = new KafkaContainer(DockerImageName.parse("confluentinc/cp-kafka:7.5.0"));

    @Test
    public void orderArrives() throws Exception {
        assertEquals("order-1", Orders.sendAndReceive(KAFKA.getBootstrapServers(), "order-1"));
    }
}
