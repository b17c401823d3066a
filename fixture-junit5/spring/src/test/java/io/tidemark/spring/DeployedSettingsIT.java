package io.tidemark.spring;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.Chaos;
import io.tidemark.clients.ClientConfig;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.security.Security;
import java.time.Duration;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;

/** An application with the settings of its deployment: stores that exist only there, and one address for all brokers. */
@SpringBootTest(
        properties = {
            "tidemark.one-bootstrap-address=true",
            "spring.config.additional-location=classpath:deployed.properties"
        })
@DirtiesContext
@KafkaCluster(
        security = Security.MUTUAL_TLS,
        topics = {@Topic(name = "orders"), @Topic(name = "bills")})
class DeployedSettingsIT {
    @Test
    void applicationAndInjectedProducerFindTheMovedBroker(
            Cluster cluster,
            Chaos chaos,
            @ClientConfig("metadata.recovery.strategy=rebootstrap") Producer<String, String> producer)
            throws Exception {
        order(producer, "30");
        assertThat(cluster.topic("bills")).eventually(Duration.ofMinutes(1)).hasValues("bill for 30");

        chaos.moveAllBrokers();

        order(producer, "40");
        // The move may have prevented the commit of the first order, which is then billed again.
        assertThat(cluster.topic("bills"))
                .eventually(Duration.ofMinutes(1))
                .satisfies(bills ->
                        assertThat(bills.committedRecords()).anyMatch(bill -> "bill for 40".equals(bill.valueText())));
    }

    private static void order(Producer<String, String> producer, String amount) throws Exception {
        producer.send(new ProducerRecord<>("orders", "order-" + amount, amount)).get();
    }
}
