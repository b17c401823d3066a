package com.example;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.Chaos;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import java.nio.file.Path;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.streams.KafkaStreams;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests what Kafka's {@code TopologyTestDriver} leaves out: changelog topics, transactions, restarts and brokers that
 * fail. Each test declares the input and output topics, because Kafka Streams creates only its changelog and
 * repartition topics.
 *
 * <p>{@code readCommitted()} checks what a {@code read_committed} consumer can read now. Without it, the records of
 * aborted transactions do not count either, but an assertion must hold however the open transactions end.
 */
class OrderCountsTest {
    /**
     * Each test gets an empty {@code state.dir}. The default folder would still hold the state of an earlier cluster.
     */
    @TempDir
    Path state;

    @Test
    @KafkaCluster(brokers = 3, topics = {@Topic(name = "orders"), @Topic(name = "counts")})
    void keepsCountingWhenALeaderDies(Cluster cluster, Chaos chaos, Producer<String, String> producer)
            throws Exception {
        try (KafkaStreams streams = OrderCounts.start(cluster.bootstrapServers(), state)) {
            producer.send(new ProducerRecord<>("orders", "customer-1", "book")).get();
            assertThat(cluster.topic("counts")).eventually().readCommitted().hasValuesOfKey("customer-1", "1");

            chaos.kill(cluster.partition("counts", 0).leader());
            producer.send(new ProducerRecord<>("orders", "customer-1", "pen")).get();

            assertThat(cluster.topic("counts")).eventually().readCommitted().hasValuesOfKey("customer-1", "1", "2");
        }
    }

    @Test
    @KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "counts")})
    void restoresItsCountsOnAnEmptyDisk(Cluster cluster, Producer<String, String> producer) throws Exception {
        try (KafkaStreams first = OrderCounts.start(cluster.bootstrapServers(), state.resolve("first"))) {
            producer.send(new ProducerRecord<>("orders", "customer-1", "book")).get();
            assertThat(cluster.topic("counts")).eventually().readCommitted().hasValuesOfKey("customer-1", "1");
        }

        try (KafkaStreams second = OrderCounts.start(cluster.bootstrapServers(), state.resolve("second"))) {
            producer.send(new ProducerRecord<>("orders", "customer-1", "pen")).get();
            assertThat(cluster.topic("counts")).eventually().readCommitted().hasValuesOfKey("customer-1", "1", "2");
        }
    }
}
