package io.tidemark.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.type.TimeZone;
import io.apicurio.registry.serde.avro.AvroKafkaDeserializer;
import io.apicurio.registry.serde.avro.AvroKafkaSerializer;
import io.apicurio.registry.serde.protobuf.ProtobufKafkaDeserializer;
import io.apicurio.registry.serde.protobuf.ProtobufKafkaSerializer;
import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.ExactlyOnce;
import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.requests.ClientFault;
import io.tidemark.state.ReplicaRecord;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericRecordBuilder;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Verdicts whose example is an object, on an application that copies it with Apicurio's unmodified serdes. */
@Tag("long")
@Timeout(300)
class ObjectExamplesIT {
    private final Cluster cluster = Cluster.builder()
            .brokers(1)
            .topic("orders")
            .topic("bills")
            .service(SchemaRegistry.spec())
            .start();

    /** The id of the Avro record is a number, so its digits are not in the bytes. */
    enum Format {
        AVRO(
                new GenericRecordBuilder(SchemaBuilder.record("Order")
                                .fields()
                                .requiredLong("id")
                                .requiredString("customer")
                                .requiredInt("amount")
                                .endRecord())
                        .set("id", 4711L)
                        .set("customer", "c-${n % 3}")
                        .set("amount", 30)
                        .build(),
                AvroKafkaSerializer.class,
                AvroKafkaDeserializer.class),
        PROTOBUF(
                TimeZone.newBuilder()
                        .setId("3f2b8c1e-9d4a-4e6b-8a57-0c1d2e3f4a5b")
                        .setVersion("2019a")
                        .build(),
                ProtobufKafkaSerializer.class,
                ProtobufKafkaDeserializer.class);

        final Object example;
        final Class<?> serializer;
        final Class<?> deserializer;

        Format(Object example, Class<?> serializer, Class<?> deserializer) {
            this.example = example;
            this.serializer = serializer;
            this.deserializer = deserializer;
        }
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @ParameterizedTest
    @EnumSource
    void holdsWithTheOffsetsInTheTransaction(Format format) throws Exception {
        verify(format, true);

        assertThat(valuesIn("bills")).doesNotHaveDuplicates().hasSameElementsAs(valuesIn("orders"));
    }

    @ParameterizedTest
    @EnumSource
    void repeatsWithTheOffsetsAfterIt(Format format) {
        assertThatThrownBy(() -> verify(format, false)).hasMessageContainingAll("BROKEN", "left 2 records in bills");
        assertThat(valuesIn("bills")).hasSizeGreaterThan(valuesIn("orders").size());
    }

    private List<String> valuesIn(String topic) {
        return cluster.topic(topic).readCommittedRecords().stream()
                .map(ReplicaRecord::valueText)
                .toList();
    }

    @SuppressWarnings("unchecked") // The serializer is that of the example.
    private void verify(Format format, boolean isAtomic) throws Exception {
        try (Serializer<Object> values =
                (Serializer<Object>) format.serializer.getConstructor().newInstance()) {
            values.configure(configOf(format, cluster.clientConfig()), false);
            ExactlyOnce.on(cluster)
                    .from("orders")
                    .inputExample(
                            new ProducerRecord<>("orders", "shop", format.example), new StringSerializer(), values)
                    .only(ClientFault.KILL)
                    .stopAtFirstFinding()
                    .pipeline(
                            1,
                            instance -> Pipeline.of(() -> start(configOf(format, instance.clientConfig()), isAtomic)))
                    .verify();
        }
    }

    private static Map<String, Object> configOf(Format format, Map<String, String> addresses) {
        Map<String, Object> config = new HashMap<>(addresses);
        config.putAll(Map.of(
                "key.serializer", StringSerializer.class,
                "key.deserializer", StringDeserializer.class,
                "value.serializer", format.serializer,
                "value.deserializer", format.deserializer,
                "apicurio.registry.auto-register", "true",
                "group.id", "billing",
                "transactional.id", "billing",
                "isolation.level", "read_committed",
                "enable.auto.commit", "false",
                "auto.offset.reset", "earliest"));
        return config;
    }

    private static AutoCloseable start(Map<String, Object> config, boolean isAtomic) {
        AtomicBoolean isRunning = new AtomicBoolean(true);
        KafkaProducer<String, Object> producer = new KafkaProducer<>(config);
        KafkaConsumer<String, Object> consumer = new KafkaConsumer<>(config);
        Thread thread = new Thread(() -> {
            try (consumer) {
                producer.initTransactions();
                consumer.subscribe(List.of("orders"));
                while (isRunning.get()) {
                    copy(consumer, producer, isAtomic);
                }
            } catch (KafkaException | IllegalStateException e) {
                if (isRunning.get()) {
                    throw e;
                }
            }
        });
        thread.start();
        return () -> {
            isRunning.set(false);
            consumer.wakeup();
            producer.close(Duration.ZERO);
            thread.join();
        };
    }

    private static void copy(
            KafkaConsumer<String, Object> consumer, KafkaProducer<String, Object> producer, boolean isAtomic) {
        ConsumerRecords<String, Object> orders = consumer.poll(Duration.ofMillis(100));
        if (orders.isEmpty()) {
            return;
        }
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        producer.beginTransaction();
        orders.forEach(order -> {
            producer.send(new ProducerRecord<>("bills", order.key(), order.value()));
            offsets.put(
                    new TopicPartition(order.topic(), order.partition()), new OffsetAndMetadata(order.offset() + 1));
        });
        if (isAtomic) {
            producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
            producer.commitTransaction();
        } else {
            producer.commitTransaction();
            consumer.commitSync(offsets);
        }
    }
}
