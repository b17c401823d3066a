package com.example.orders

import io.tidemark.Cluster
import io.tidemark.assertions.TidemarkAssertions.assertThat
import io.tidemark.chaos.Chaos
import io.tidemark.junit5.KafkaCluster
import io.tidemark.junit5.Topic
import org.apache.kafka.clients.producer.Producer
import org.apache.kafka.clients.producer.ProducerRecord
import org.junit.jupiter.api.Test

@KafkaCluster(brokers = 3, topics = [Topic(name = "orders", config = ["min.insync.replicas=2"])])
class OrdersTest {
    @Test
    fun `an order survives its leader`(cluster: Cluster, chaos: Chaos, producer: Producer<String, String>) {
        producer.send(ProducerRecord("orders", "order-1", "placed")).get()

        chaos.kill(cluster.partition("orders", 0).leader())

        assertThat(cluster.partition("orders", 0)).eventually().hasLeaderEpoch(1).hasHighWatermark(1)
    }
}
