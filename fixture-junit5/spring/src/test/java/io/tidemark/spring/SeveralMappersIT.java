package io.tidemark.spring;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.clearInvocations;
import static org.mockito.Mockito.verifyNoInteractions;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import io.tidemark.TopicHandle;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.support.serializer.JsonSerializer;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.context.bean.override.mockito.MockitoSpyBean;

/** Tests that records are read as objects in an application with several mappers. */
@DirtiesContext
@SpringBootTest(classes = SeveralMappersIT.Billing.class)
@KafkaCluster(brokers = 1)
class SeveralMappersIT {
    record Bill(String orderId, Map<String, Object> details) {}

    @Configuration
    static class Billing {
        @Bean
        ObjectMapper web() {
            return new ObjectMapper()
                    .enable(
                            DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS,
                            DeserializationFeature.USE_LONG_FOR_INTS);
        }

        @Bean
        ObjectMapper kebab() {
            return new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE);
        }

        @Bean
        @Lazy
        ObjectMapper unused() {
            return new ObjectMapper();
        }

        @Bean
        ProducerFactory<?, ?> producers() {
            return new DefaultKafkaProducerFactory<>(
                    Map.of(),
                    new StringSerializer(),
                    new JsonSerializer<>(
                            new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)));
        }
    }

    @MockitoSpyBean(name = "kebab")
    ObjectMapper kebab;

    @MockitoBean(name = "mocked")
    ObjectMapper mocked;

    @MockitoSpyBean
    ProducerFactory<?, ?> producers;

    @Autowired
    ConfigurableApplicationContext context;

    @Topic
    TopicHandle bills;

    @Test
    void callsNoSpyAndCreatesNoBean(Producer<String, String> producer) throws Exception {
        producer.send(new ProducerRecord<>(bills.name(), "{\"orderId\":\"a\"}")).get();
        clearInvocations(kebab, mocked, producers);

        assertThat(bills).records(String.class, Bill.class).satisfy(all -> all.hasSize(1));

        verifyNoInteractions(kebab, mocked, producers);
        assertThat(context.getBeanFactory().containsSingleton("unused")).isFalse();
    }

    @Test
    void doesNotReadWithTheMapperForTheWeb(Producer<String, String> producer) throws Exception {
        Bill sent = new Bill("a", Map.of("rate", 0.19, "count", 3));
        producer.send(new ProducerRecord<>(bills.name(), new ObjectMapper().writeValueAsString(sent)))
                .get();

        assertThat(bills)
                .records(String.class, Bill.class)
                .satisfy(all -> all.extracting("value").containsExactly(sent));
    }

    @Test
    void readsWithTheMapperOfASpy(Producer<String, String> producer) throws Exception {
        producer.send(new ProducerRecord<>(bills.name(), "k", "{\"order-id\":\"bean\"}"));
        producer.send(new ProducerRecord<>(bills.name(), "k", "{\"order_id\":\"serializer\"}"))
                .get();

        assertThat(bills)
                .records(String.class, Bill.class)
                .satisfy(all -> all.extracting("value.orderId").containsExactly("bean", "serializer"));
    }
}
