package io.tidemark.samples;

// docs: first
import static io.tidemark.assertions.TidemarkAssertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.Chaos;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

@KafkaCluster(brokers = 3, topics = @Topic(name = "orders", config = "min.insync.replicas=2"))
class OrdersTest {
    @Test
    void acknowledgedOrdersStayReadable(Cluster cluster, Chaos chaos, Producer<String, String> producer)
            throws Exception {
        producer.send(new ProducerRecord<>("orders", 0, "order-3", "{\"amt\":30}"))
                .get();

        chaos.kill(cluster.partition("orders", 0).leader());

        assertThat(cluster.partition("orders", 0))
                .eventually() // each assertion below waits for at most 20 s
                .hasHighWatermark(1)
                .hasLeaderEpoch(1)
                .hasIsr(2, 3);
    }
}
// docs: end
