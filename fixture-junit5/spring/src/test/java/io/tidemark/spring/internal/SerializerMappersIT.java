package io.tidemark.spring.internal;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.Cluster;
import io.tidemark.TopicHandle;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import java.util.TimeZone;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.support.converter.StringJsonMessageConverter;
import org.springframework.kafka.support.serializer.DelegatingByTopicSerializer;
import org.springframework.kafka.support.serializer.DelegatingByTypeSerializer;
import org.springframework.kafka.support.serializer.JsonSerializer;
import org.springframework.messaging.support.GenericMessage;

/** The JSON of a local time does not show its zone, so only the mapper that has written it reads it rightly. */
@KafkaCluster(brokers = 1)
class SerializerMappersIT {
    record Bill(@JsonFormat(pattern = "yyyy-MM-dd HH:mm") Date due) {}

    private static final Bill SENT = new Bill(Date.from(Instant.parse("2026-03-01T10:00:00Z")));

    private final GenericApplicationContext context = new GenericApplicationContext();
    private DefaultKafkaProducerFactory<Object, Object> factory;
    private KafkaTemplate<Object, Object> template;

    @Topic
    TopicHandle bills;

    public static class OwnSerializer implements Serializer<Bill> {
        private final ObjectMapper mapper = inZone(8);

        @Override
        public byte[] serialize(String topic, Bill bill) {
            try {
                return mapper.writeValueAsBytes(bill);
            } catch (JsonProcessingException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static ObjectMapper inZone(int hours) {
        return new ObjectMapper().setTimeZone(TimeZone.getTimeZone("GMT+" + hours));
    }

    private static JsonSerializer<Object> json(int hours) {
        return new JsonSerializer<>(inZone(hours));
    }

    @BeforeEach
    void startApplication(Cluster cluster) {
        factory = new DefaultKafkaProducerFactory<>(Map.of(
                "bootstrap.servers",
                cluster.bootstrapServers(),
                "key.serializer",
                StringSerializer.class,
                "value.serializer",
                StringSerializer.class));
        template = new KafkaTemplate<>(factory);
        context.getBeanFactory().registerSingleton("web", inZone(2));
        context.getBeanFactory().registerSingleton("template", template);
        context.refresh();
        ContextClients.announceTo(cluster, context);
    }

    @AfterEach
    void stopApplication() {
        factory.destroy();
        context.close();
    }

    static Stream<Named<Serializer<?>>> serializers() {
        return Stream.of(
                named("of Spring", json(8)),
                named("without headers", json(8).noTypeInfo()),
                named("of the user", new OwnSerializer()),
                named("by type", new DelegatingByTypeSerializer(Map.of(Object.class, json(3), Bill.class, json(8)))),
                named(
                        "by topic",
                        new DelegatingByTopicSerializer(
                                Map.of(Pattern.compile("other"), json(3), Pattern.compile("(?!other).*"), json(8)),
                                json(4))));
    }

    @ParameterizedTest
    @MethodSource("serializers")
    void mapperOfTheSerializerReads(Serializer<Object> serializer) throws Exception {
        factory.setValueSerializer(serializer);
        context.getBeanFactory().registerSingleton("factory", factory);

        template.send(bills.name(), SENT).get();

        assertSentValues(1);
    }

    @Test
    void serializerMayBeNamedInAFactoryThatIsNoBean() throws Exception {
        factory.updateConfigs(Map.of("value.serializer", OwnSerializer.class.getName()));

        template.send(bills.name(), SENT).get();

        assertSentValues(1);
    }

    @Test
    void converterOfATemplateCountsAsItsSerializer() throws Exception {
        template.setMessageConverter(new StringJsonMessageConverter(inZone(8)));
        template.setDefaultTopic(bills.name());

        template.send(new GenericMessage<>(SENT)).get();

        assertSentValues(1);
    }

    @Test
    void keyHasItsOwnMapper() throws Exception {
        factory.setKeySerializer(json(3));
        factory.setValueSerializer(json(8));

        template.send(bills.name(), SENT, SENT).get();

        assertThat(bills)
                .records(Bill.class, Bill.class)
                .satisfy(all -> all.flatExtracting("key", "value").containsExactly(SENT, SENT));
    }

    @Test
    void recordWithoutTheHeaderOfTheSerializerHasAnotherWriter(Producer<String, String> producer) throws Exception {
        factory.setValueSerializer(json(8));

        template.send(bills.name(), SENT).get();
        producer.send(new ProducerRecord<>(bills.name(), new ObjectMapper().writeValueAsString(SENT)))
                .get();

        assertSentValues(2);
    }

    @Test
    void serializerOfAFactoryThatHasNotWrittenToTheTopicDoesNotRead() throws Exception {
        context.getBeanFactory()
                .registerSingleton(
                        "forPartner",
                        new DefaultKafkaProducerFactory<>(Map.of(), new StringSerializer(), json(8).noTypeInfo()));

        template.send(bills.name(), new ObjectMapper().writeValueAsString(SENT)).get();

        assertSentValues(1);
    }

    @Test
    void serializerOfOneClassReadsAnotherInTheTopicsThatItHasWritten() throws Exception {
        record View(
                @JsonFormat(pattern = "yyyy-MM-dd HH:mm") Date due) {}
        factory.updateConfigs(Map.of("value.serializer", OwnSerializer.class.getName()));

        template.send(bills.name(), SENT).get();

        assertThat(bills)
                .records(String.class, View.class)
                .satisfy(all -> all.extracting("value").containsExactly(new View(SENT.due())));
    }

    private void assertSentValues(int count) {
        assertThat(bills)
                .records(String.class, Bill.class)
                .satisfy(all -> all.extracting("value").hasSize(count).containsOnly(SENT));
    }
}
