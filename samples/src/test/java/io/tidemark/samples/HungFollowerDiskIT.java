package io.tidemark.samples;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.Chaos;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import java.time.Duration;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** A follower whose disk hangs holds up writes with acks=all only until it has left the ISR. */
@KafkaCluster(brokers = 3, config = "replica.lag.time.max.ms=1000", topics = @Topic(name = "orders"))
class HungFollowerDiskIT {

    @Test
    void theFollowerDropsOutAndReturns(Cluster cluster, Chaos chaos, Producer<String, String> producer)
            throws Exception {
        // docs: hung
        chaos.disk(3).slow(Duration.ofMinutes(10));
        producer.send(new ProducerRecord<>("orders", "order-1")).get();
        assertThat(cluster.partition("orders", 0)).eventually().hasIsr(1, 2).hasLogEndOffset(3, 0);

        chaos.heal();
        assertThat(cluster.partition("orders", 0)).hasIsr(1, 2, 3).hasLogEndOffset(3, 1);
        // docs: end
    }
}
