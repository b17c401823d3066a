package io.tidemark.samples.spring;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.chaos.Chaos;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;

/**
 * Runs the Spring test of {@code frameworks.md}. Its name ends with {@code Test}, so that a reader's {@code mvn test} finds it. It is nested, so that
 * Failsafe runs it here, where it shares the application and the cluster of {@link BillingApplicationIT}.
 */
class BillingAfterAnErrorIT {
    @Nested
    // docs: spring
    @SpringBootTest(properties = "spring.kafka.consumer.auto-offset-reset=earliest")
    @KafkaCluster(
            brokers = 3,
            topics = {@Topic(name = "orders"), @Topic(name = "bills")})
    class BillingTest {
        @Test
        void orderIsBilledOnceAfterAnError(Cluster cluster, Chaos chaos, Producer<String, String> producer)
                throws Exception {
            chaos.requests().on("PRODUCE").topic("bills").once().answer(ErrorCode.NOT_ENOUGH_REPLICAS);

            producer.send(new ProducerRecord<>("orders", "order-7", "30")).get();

            assertThat(cluster.topic("bills"))
                    .whenProcessed("orders") // waits until the application has finished the order
                    .hasValuesOfKey("order-7", "bill for 30");
        }
    }
    // docs: end
}
