package io.tidemark.spring;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.Chaos;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.state.NodeState;
import java.time.Duration;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;

@SpringBootTest
@DirtiesContext
@KafkaCluster(
        config = "tidemark.brokers.stopped=1",
        topics = {@Topic(name = "orders"), @Topic(name = "bills")})
class BrokerDownAtStartIT {
    @Test
    void applicationStartsWithoutKafkaAndCatchesUp(Cluster cluster, Chaos chaos, Producer<String, String> producer)
            throws Exception {
        assertThat(cluster.broker(1).state()).isEqualTo(NodeState.STOPPED);

        chaos.restart(1);
        producer.send(new ProducerRecord<>("orders", "order-1", "30")).get();

        assertThat(cluster.topic("bills")).eventually(Duration.ofMinutes(1)).hasValues("bill for 30");
    }
}
