package io.tidemark.spring.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import java.util.Map;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.ProducerFactory;

/** The factories of these tests never create a client. */
@SuppressWarnings({"deprecation", "removal"}) // Spring Kafka 4 deprecates its classes for Jackson 2.
class ContextSerdesTest {
    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();

    record Order(String orderId) {}

    record Bill(String orderId) {}

    static class Plain implements Serializer<Object> {
        boolean isClosed;

        @Override
        public byte[] serialize(String topic, Object data) {
            return data.toString().getBytes(UTF_8);
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }

    static class ReadsSnakeCase {
        @Bean
        ConsumerFactory<String, Order> orders() {
            ObjectMapper mapper = new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);
            return new DefaultKafkaConsumerFactory<>(
                    Map.of(),
                    new StringDeserializer(),
                    new org.springframework.kafka.support.serializer.JsonDeserializer<>(Order.class, mapper));
        }
    }

    static class WritesPlainBills {
        final Plain plain = new Plain();

        @Bean
        @SuppressWarnings({"unchecked", "rawtypes"})
        ProducerFactory<String, Bill> bills() {
            return new DefaultKafkaProducerFactory<>(Map.of(), new StringSerializer(), (Serializer) plain);
        }
    }

    private ContextSerdes serdesOf(Class<?>... configurations) {
        context.register(configurations);
        context.refresh();
        return new ContextSerdes(context);
    }

    @AfterEach
    void close() {
        context.close();
    }

    @SuppressWarnings("unchecked")
    private static String written(ContextSerdes serdes, Object value) {
        try (Serializer<Object> serializer = (Serializer<Object>) serdes.serializer(value.getClass(), false)) {
            return new String(serializer.serialize("topic", value), UTF_8);
        }
    }

    @Test
    void counterpartAndOtherTypesGetTheMapperOfTheApplication() {
        ContextSerdes serdes = serdesOf(ReadsSnakeCase.class);

        assertThat(written(serdes, new Order("a"))).isEqualTo("{\"order_id\":\"a\"}");
        assertThat(serdes.deserializer(Bill.class, false).deserialize("topic", "{\"order_id\":\"a\"}".getBytes(UTF_8)))
                .isEqualTo(new Bill("a"));
    }

    @Test
    void factoryThatIsDeclaredForTheTypeWinsAndItsSerializerStaysOpen() {
        ContextSerdes serdes = serdesOf(ReadsSnakeCase.class, WritesPlainBills.class);

        assertThat(written(serdes, new Order("a"))).isEqualTo("{\"order_id\":\"a\"}");
        assertThat(written(serdes, new Bill("a"))).isEqualTo("Bill[orderId=a]");
        assertThat(context.getBean(WritesPlainBills.class).plain.isClosed).isFalse();
    }

    @Test
    void objectOfAnotherTypeIsReportedWhereItIsRead() {
        assertThatThrownBy(() -> serdesOf(ReadsSnakeCase.class)
                        .deserializer(Runnable.class, false)
                        .deserialize("topic", "{}".getBytes(UTF_8)))
                .hasMessageContaining("but the injected consumer is declared for java.lang.Runnable");
    }

    @Test
    void nothingIsGuessed() {
        ContextSerdes serdes = serdesOf(ReadsSnakeCase.class, WritesPlainBills.class);

        assertThatThrownBy(() -> serdes.serializer(Thread.class, false))
                .hasMessageContainingAll("more than one serializer", "JsonSerializer", "Plain");
        assertThatThrownBy(() -> serdes.serializer(Order.class, true))
                .hasMessageContainingAll("no serializer for this type of key", "StringSerializer");
    }
}
