package com.example.shop;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.ExactlyOnce;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.requests.ClientFault;
import io.tidemark.spring.SpringBootPipeline;
import org.junit.jupiter.api.Test;

@KafkaCluster(topics = @Topic(name = "orders", partitions = 2))
class WithoutContextTest {
    @Test
    void restartKeepsTheTablesOfCreateDrop(Cluster cluster) throws Exception {
        ExactlyOnce.on(cluster)
                .from("orders")
                .inputExample("order-${n}")
                .only(ClientFault.KILL)
                .pipeline(1, SpringBootPipeline.of(Shop.class))
                .verify();
    }
}
