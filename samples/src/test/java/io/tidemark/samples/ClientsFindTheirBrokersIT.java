package io.tidemark.samples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.chaos.Chaos;
import io.tidemark.clients.ClientConfig;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A consumer reads from the replica in its rack, and a client finds a cluster again whose brokers it does not know. */
@Tag("slow")
class ClientsFindTheirBrokersIT {
    @Test
    @KafkaCluster(
            brokers = 2,
            racks = {"north", "south"},
            config = "replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector",
            topics = @Topic(name = "orders", replicas = "1,2"))
    void consumerReadsFromItsOwnRack(
            Producer<String, String> producer, @ClientConfig("client.rack=south") Consumer<String, String> consumer)
            throws Exception {
        producer.send(new ProducerRecord<>("orders", "30")).get();
        consumer.assign(List.of(new TopicPartition("orders", 0)));

        await("the order")
                .pollInSameThread()
                .until(() -> !consumer.poll(Duration.ofMillis(100)).isEmpty());

        assertThat(consumer.metrics().values())
                .filteredOn(metric -> metric.metricName().name().equals("preferred-read-replica"))
                .extracting(metric -> (Object) metric.metricValue())
                .containsOnly(2);
    }

    @Test
    @KafkaCluster(brokers = 2, config = "tidemark.brokers.stopped=2")
    void clientFindsABrokerThatItHasNeverSeen(
            Chaos chaos, @ClientConfig("metadata.recovery.strategy=rebootstrap") Admin admin) throws Exception {
        assertThat(admin.describeCluster().nodes().get()).extracting(Node::id).containsExactly(1);

        chaos.restart(2);
        chaos.kill(1);

        assertThat(admin.describeCluster().nodes().get()).extracting(Node::id).containsExactly(2);
    }
}
