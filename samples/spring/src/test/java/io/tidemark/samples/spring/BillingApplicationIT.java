package io.tidemark.samples.spring;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.Chaos;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;

/** Tests that each order is billed once, even if a broker is killed. */
@SpringBootTest(properties = "spring.kafka.consumer.auto-offset-reset=earliest")
@KafkaCluster(
        brokers = 3,
        topics = {@Topic(name = "orders"), @Topic(name = "bills")})
class BillingApplicationIT {
    @Test
    void eachOrderIsBilledOnceWhileALeaderDies(Cluster cluster, Chaos chaos, Producer<String, String> producer)
            throws Exception {
        producer.send(new ProducerRecord<>("orders", "order-1", "30")).get();
        assertThat(cluster.topic("bills")).eventually().readCommitted().hasValuesOfKey("order-1", "bill for 30");

        chaos.kill(cluster.partition("orders", 0).leader());
        producer.send(new ProducerRecord<>("orders", "order-2", "40")).get();

        assertThat(cluster.topic("bills")).eventually().readCommitted().hasValuesOfKey("order-2", "bill for 40");
        assertThat(cluster.group("billing")).eventually().hasNoLag();
    }
}
