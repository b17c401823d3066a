package io.tidemark.samples.spring;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.core.KafkaTemplate;

/** Declares the same cluster as {@link BillingApplicationIT}, so both classes share one application and one cluster. */
@SpringBootTest(properties = "spring.kafka.consumer.auto-offset-reset=earliest")
@KafkaCluster(
        brokers = 3,
        topics = {@Topic(name = "orders"), @Topic(name = "bills")})
class BillsAreReadableIT {
    @Autowired
    private KafkaTemplate<String, String> kafka;

    @Test
    void aBillNamesItsAmount(Cluster cluster) {
        kafka.executeInTransaction(orders -> orders.send("orders", "order-3", "50"));

        assertThat(cluster.topic("bills")).eventually().readCommitted().hasValuesOfKey("order-3", "bill for 50");
    }
}
