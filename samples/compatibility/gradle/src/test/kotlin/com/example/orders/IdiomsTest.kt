package com.example.orders

import io.tidemark.Cluster
import io.tidemark.assertions.TidemarkAssertions.assertThat
import io.tidemark.clients.ClientConfig
import io.tidemark.junit5.BootstrapServers
import io.tidemark.junit5.FromCluster
import io.tidemark.junit5.KafkaCluster
import io.tidemark.junit5.Topic
import org.apache.kafka.clients.admin.Admin
import org.apache.kafka.clients.consumer.Consumer
import org.apache.kafka.clients.producer.Producer
import org.apache.kafka.clients.producer.ProducerRecord
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertSame
import org.junit.jupiter.api.Test

class PropertiesTest(
    @KafkaCluster val europe: Cluster,
    @Topic val topic: String,
    @Topic(name = "bills") var bills: String,
    @BootstrapServers private val address: String,
    @FromCluster val admin: Admin,
    @ClientConfig("group.id=billing") val consumer: Consumer<String, String>,
) {
    @Test
    fun `each property of the constructor gets one value`(@FromCluster("europe") cluster: Cluster) {
        assertSame(europe, cluster)
        assertEquals(cluster.bootstrapServers(), address)
        assertEquals(setOf(topic, bills), admin.listTopics().names().get())
        assertEquals("billing", consumer.groupMetadata().groupId())
    }
}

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
