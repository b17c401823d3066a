package io.tidemark.samples.micronaut;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;

import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import io.micronaut.test.support.TestPropertyProvider;
import io.tidemark.Cluster;
import io.tidemark.chaos.Chaos;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Tests a Micronaut application. {@code @KafkaCluster} must be above {@code @MicronautTest}, so that the cluster is
 * running when Micronaut calls {@code getProperties()}.
 */
// docs: micronaut
@KafkaCluster(
        brokers = 3,
        topics = {@Topic(name = "orders"), @Topic(name = "bills")})
@MicronautTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BillingIT implements TestPropertyProvider {
    private Cluster cluster;

    // These must be fields: Micronaut's extension would also try to resolve parameters.
    private Chaos chaos;
    private Producer<String, String> producer;

    @Override
    public Map<String, String> getProperties() {
        return Map.of("kafka.bootstrap.servers", cluster.bootstrapServers());
    }

    @Test
    void ordersAreBilledWhileALeaderDies() throws Exception {
        producer.send(new ProducerRecord<>("orders", "order-1", "30")).get();
        assertThat(cluster.topic("bills")).eventually().hasValues("bill for 30");

        chaos.kill(cluster.partition("orders", 0).leader());
        producer.send(new ProducerRecord<>("orders", "order-2", "40")).get();

        assertThat(cluster.topic("bills")).eventually().containsValues("bill for 30", "bill for 40");
    }
}
// docs: end
