package com.example.orders

import io.tidemark.Cluster
import io.tidemark.assertions.TidemarkAssertions.assertThat
import io.tidemark.junit5.KafkaCluster
import io.tidemark.junit5.Topic
import org.apache.kafka.clients.producer.Producer
import org.apache.kafka.clients.producer.ProducerRecord
import org.junit.jupiter.api.Test

class IdiomsTest {
    @Test
    @KafkaCluster
    fun `Kotlin's types have serializers`(
        cluster: Cluster,
        @Topic topic: String,
        producer: Producer<Long, ByteArray>,
    ) {
        producer.send(ProducerRecord(topic, 7L, byteArrayOf(1, 2))).get()

        assertThat(cluster.partition(topic, 0)).hasHighWatermark(1)
    }

    @Test
    fun `a cluster starts without annotations`() {
        Cluster.builder().brokers(3).topic("orders").start().use { cluster ->
            assertThat(cluster.partition("orders", 0)).hasIsr(1, 2, 3)
        }
    }
}
