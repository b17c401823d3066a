package io.tidemark.samples;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.ServiceFault;
import io.tidemark.TopicHandle;
import io.tidemark.chaos.Chaos;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.registry.SchemaRegistry;
import io.tidemark.registry.SubjectHandle;
import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.schemas.Schema;
import java.time.Duration;
import java.util.List;
import org.apache.avro.Schema.Parser;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.GenericRecordBuilder;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/**
 * The shop renames the amount of an order. The registry accepts that, because its default level only protects new
 * consumers. Billing still runs the released code and breaks. One assertion finds this before the release.
 */
class SchemaChangeIsCaughtIT {
    private static final SchemaSource RELEASED = SchemaSource.file("schemas/order-released.avsc");
    private static final SchemaSource RENAMED = SchemaSource.file("schemas/order-renamed.avsc");

    // docs: schema-check
    @Test
    @KafkaCluster(schemas = @Schema(subject = "orders-value", file = "schemas/order-released.avsc"))
    void newFieldBreaksNoConsumer(SchemaRegistry registry) {
        SchemaSource changed = SchemaSource.file("schemas/order-with-note.avsc");

        assertThat(registry.subject("orders-value")).keepsConsumersWorkingWith(changed);
    }
    // docs: end

    @Test
    @KafkaCluster(
            topics = @Topic(name = "shop-orders"),
            schemas = @Schema(subject = "shop-orders-value", file = "schemas/order-released.avsc"))
    void checkCatchesTheChangeThatBreaksBilling(
            SchemaRegistry registry, Producer<String, GenericRecord> shop, Consumer<String, GenericRecord> billing)
            throws Exception {
        SubjectHandle orders = registry.subject("shop-orders-value");
        assertThatThrownBy(() -> assertThat(orders).keepsConsumersWorkingWith(RENAMED))
                .hasMessageContaining("READER_FIELD_MISSING_DEFAULT_VALUE at /fields/0 (amount)");

        // Without the check, the change is released.
        shop.send(new ProducerRecord<>("shop-orders", order(RENAMED, "total"))).get();
        assertThat(orders).hasVersions(1, 2);

        billing.assign(List.of(new TopicPartition("shop-orders", 0)));
        GenericRecord order = await("billing gets the order")
                .pollInSameThread()
                .atMost(Duration.ofMinutes(1))
                .until(() -> billing.poll(Duration.ofSeconds(1)), records -> !records.isEmpty())
                .iterator()
                .next()
                .value();
        assertThatThrownBy(() -> order.get("amount")).hasMessageContaining("amount");
    }

    // docs: schema-fault
    @Test
    @KafkaCluster(schemaRegistry = true)
    void orderIsSentWhenTheRegistryIsBack(@Topic TopicHandle orders, Producer<String, GenericRecord> shop, Chaos chaos)
            throws Exception {
        ProducerRecord<String, GenericRecord> order = new ProducerRecord<>(orders.name(), order(RELEASED, "amount"));
        ServiceFault outage = chaos.service(SchemaRegistry.class).answer500();
        assertThatThrownBy(() -> shop.send(order)).isInstanceOf(RuntimeException.class); // no callback gets this error

        outage.heal();
        shop.send(order).get();
        assertThat(orders).containsValues("{\"amount\":30}");
    }
    // docs: end

    private static GenericRecord order(SchemaSource schema, String field) {
        return new GenericRecordBuilder(new Parser().parse(schema.text()))
                .set(field, 30)
                .build();
    }
}
