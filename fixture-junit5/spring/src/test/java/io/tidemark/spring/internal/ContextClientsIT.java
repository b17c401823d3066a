package io.tidemark.spring.internal;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import io.tidemark.Cluster;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.support.serializer.JsonSerializer;
import org.springframework.test.annotation.DirtiesContext;

/** The application has two mappers, and a producer that lingers and has no MBeans. */
@DirtiesContext
@SpringBootTest(classes = ContextClientsIT.Billing.class)
@KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "bills")})
class ContextClientsIT {
    record Bill(String orderId) {}

    @EnableAutoConfiguration
    static class Billing {
        @Autowired
        KafkaTemplate<String, Bill> kafka;

        @Bean
        static ObjectMapper mapper() {
            return new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE);
        }

        @Bean
        static ProducerFactory<?, ?> producers(@Value("${spring.kafka.bootstrap-servers}") String servers) {
            return new DefaultKafkaProducerFactory<>(
                    Map.of("bootstrap.servers", servers, "linger.ms", 300, "auto.include.jmx.reporter", false),
                    new StringSerializer(),
                    new JsonSerializer<>(
                            new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)));
        }

        @KafkaListener(topics = "orders", groupId = "billing")
        void bill(String order) {
            kafka.send("bills", new Bill(order));
        }
    }

    @Test
    void eachRecordIsReadWithTheMapperThatHasWrittenIt(Cluster cluster, Producer<String, String> producer)
            throws Exception {
        producer.send(new ProducerRecord<>("bills", Billing.mapper().writeValueAsString(new Bill("bean"))));
        producer.send(new ProducerRecord<>("bills", new ObjectMapper().writeValueAsString(new Bill("default"))));
        producer.send(new ProducerRecord<>("orders", "serializer"));

        assertThat(cluster.topic("bills"))
                .whenProcessed("orders")
                .records(String.class, Bill.class)
                .satisfy(all ->
                        all.extracting("value.orderId").containsExactlyInAnyOrder("bean", "default", "serializer"));
    }
}
