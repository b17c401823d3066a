package io.tidemark.spring;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.clients.ClientConfig;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.annotation.DirtiesContext;

/** The application reads and writes JSON. Its deserializer is set up for its input only. */
@DirtiesContext
@SpringBootTest(
        classes = ApplicationSerdesIT.Billing.class,
        properties = {
            "spring.kafka.producer.value-serializer=" + ApplicationSerdesIT.SERDES + "JsonSerializer",
            "spring.kafka.consumer.value-deserializer=" + ApplicationSerdesIT.SERDES + "ErrorHandlingDeserializer",
            "spring.kafka.consumer.properties.spring.deserializer.value.delegate.class=" + ApplicationSerdesIT.SERDES
                    + "JsonDeserializer",
            "spring.kafka.consumer.properties.spring.json.use.type.headers=false",
            "spring.kafka.consumer.properties.spring.json.value.default.type=io.tidemark.spring.ApplicationSerdesIT$OrderPlaced"
        })
@KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "bills")})
class ApplicationSerdesIT {
    static final String SERDES = "org.springframework.kafka.support.serializer.";

    record OrderPlaced(String id, int amount) {}

    record Bill(String orderId, int cents) {}

    @EnableAutoConfiguration
    static class Billing {
        private final KafkaTemplate<String, Bill> kafka;

        Billing(KafkaTemplate<String, Bill> kafka) {
            this.kafka = kafka;
        }

        @KafkaListener(topics = "orders", groupId = "billing")
        void bill(OrderPlaced order) {
            kafka.send("bills", order.id(), new Bill(order.id(), 100 * order.amount()))
                    .join();
        }
    }

    @RepeatedTest(2)
    void orderIsBilledOnce(Cluster cluster, Producer<String, OrderPlaced> orders) throws Exception {
        orders.send(new ProducerRecord<>("orders", "order-1", new OrderPlaced("order-1", 30)))
                .get();

        assertThat(cluster.topic("bills"))
                .sinceTestBegan()
                .whenProcessed("orders")
                .records(String.class, Bill.class)
                .hasValues(new Bill("order-1", 3000));
    }

    @Test
    void consumerReadsTheTypeThatItDeclares(
            @Topic String topic, Producer<String, List<Bill>> producer, Consumer<String, List<Bill>> consumer) {
        producer.send(new ProducerRecord<>(topic, List.of(new Bill("a", 1))));
        consumer.assign(List.of(new TopicPartition(topic, 0)));

        assertThat(await("a record")
                        .pollInSameThread()
                        .atMost(Duration.ofMinutes(1))
                        .until(() -> consumer.poll(Duration.ofSeconds(1)), records -> !records.isEmpty()))
                .extracting("value")
                .containsExactly(List.of(new Bill("a", 1)));
    }

    @Test
    void textAndNamedSerializersAreNotReplaced(
            Cluster cluster,
            @Topic String topic,
            Producer<String, String> ofText,
            @ClientConfig("value.serializer=org.apache.kafka.common.serialization.StringSerializer")
                    Producer<String, CharSequence> named)
            throws Exception {
        ofText.send(new ProducerRecord<>(topic, "text")).get();
        named.send(new ProducerRecord<>(topic, "named")).get();

        assertThat(cluster.topic(topic)).hasValues("text", "named");
    }
}
