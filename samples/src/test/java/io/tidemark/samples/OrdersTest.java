package io.tidemark.samples;

// docs: first
import static io.tidemark.assertions.TidemarkAssertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.chaos.Chaos;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

@KafkaCluster(brokers = 3, topics = @Topic(name = "orders", config = "min.insync.replicas=2"))
class OrdersTest {
    @Test
    void orderSurvivesAnErrorAndACrash(Cluster cluster, Chaos chaos, Producer<String, String> producer)
            throws Exception {
        chaos.requests().on("PRODUCE").topic("orders").once().answer(ErrorCode.NOT_ENOUGH_REPLICAS);
        producer.send(new ProducerRecord<>("orders", "order-1", "placed")).get(); // the producer retries

        chaos.kill(cluster.partition("orders", 0).leader());

        assertThat(cluster.partition("orders", 0))
                .eventually() // each assertion below waits for at most 20 s
                .hasHighWatermark(1)
                .hasLeaderEpoch(1)
                .hasIsr(2, 3);
        assertThat(cluster.topic("orders")).hasValuesOfKey("order-1", "placed"); // not lost, and not repeated
    }
}
// docs: end
