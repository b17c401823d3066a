package io.tidemark.samples.spring;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.Test;
import org.junit.runner.RunWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.junit4.SpringRunner;

@RunWith(SpringRunner.class)
@SpringBootTest
@KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "bills")})
public class BillingOnJUnit4IT {
    @Autowired
    Cluster cluster;

    @Test
    public void orderIsBilled() throws Exception {
        Producer<String, String> producer = cluster.clients().producer(String.class, String.class);
        producer.send(new ProducerRecord<>("orders", "order-1", "30")).get();

        assertThat(cluster.topic("bills")).eventually().readCommitted().hasValuesOfKey("order-1", "bill for 30");
    }
}
