package com.example.shop;

import io.strimzi.test.container.StrimziKafkaCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testcontainers.containers.Network;
import org.testcontainers.kafka.ConfluentKafkaContainer;
import org.testcontainers.kafka.KafkaContainer;

@Timeout(180)
class NetworkTest {
    @Test
    void applicationReachesKafkaByItsAlias() throws Exception {
        try (var network = Network.newNetwork();
                var kafka = new KafkaContainer("apache/kafka:4.1.0")
                        .withNetwork(network)
                        .withNetworkAliases("kafka");
                var billing = Shop.billing(network, "kafka:9093").dependsOn(kafka)) {
            billing.start();

            Shop.orderAndAwaitTheBill(kafka.getBootstrapServers(), "tea ".repeat(200_000));
        }
    }

    @Test
    void applicationReachesKafkaAtAListener() throws Exception {
        try (var network = Network.newNetwork();
                var kafka = new ConfluentKafkaContainer("confluentinc/cp-kafka:7.8.0")
                        .withNetwork(network)
                        .withListener("events:19092");
                var billing = Shop.billing(network, "events:19092")) {
            kafka.start();
            billing.start();

            Shop.orderAndAwaitTheBill(kafka.getBootstrapServers(), "tea");
        }
    }

    @Test
    void applicationReachesEachBrokerOfStrimzi() throws Exception {
        try (var kafka = new StrimziKafkaCluster.StrimziKafkaClusterBuilder()
                .withNumberOfBrokers(2)
                .withSharedNetwork()
                .build()) {
            kafka.start();
            try (var billing = Shop.billing(Network.SHARED, kafka.getNetworkBootstrapServers())) {
                billing.start();

                Shop.orderAndAwaitTheBill(kafka.getBootstrapServers(), "tea");
            }
        }
    }
}
