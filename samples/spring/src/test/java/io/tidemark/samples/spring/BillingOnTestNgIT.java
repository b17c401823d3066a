package io.tidemark.samples.spring;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.Chaos;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import java.time.Duration;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.testng.AbstractTestNGSpringContextTests;
import org.testng.annotations.Test;

@SpringBootTest
@KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "bills")})
public class BillingOnTestNgIT extends AbstractTestNGSpringContextTests {
    @Autowired
    Cluster cluster;

    @Test
    public void orderIsBilledAfterAnOutage() throws Exception {
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.kill(1);
        }
        Producer<String, String> producer = cluster.clients().producer(String.class, String.class);
        producer.send(new ProducerRecord<>("orders", "order-2", "40")).get();

        assertThat(cluster.topic("bills"))
                .eventually(Duration.ofMinutes(1))
                .readCommitted()
                .hasValuesOfKey("order-2", "bill for 40");
    }
}
