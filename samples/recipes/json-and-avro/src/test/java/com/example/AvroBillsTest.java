package com.example;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.TopicHandle;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.GenericRecordBuilder;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/**
 * Checks a field and a header of an Avro record. The injected producer and the assertion both use the schema registry
 * of the cluster. You can pass a class that Avro or Protobuf has generated in place of {@code GenericRecord}.
 */
class AvroBillsTest {
    @Test
    @KafkaCluster(schemaRegistry = true)
    void avroBillHasTheAmountAndTheTraceId(@Topic TopicHandle bills, Producer<String, GenericRecord> producer)
            throws Exception {
        Schema schema =
                SchemaBuilder.record("Bill").fields().requiredInt("amount").endRecord();
        GenericRecord value = new GenericRecordBuilder(schema).set("amount", 30).build();
        var sent = new ProducerRecord<>(bills.name(), "order-1", value);
        sent.headers().add("trace-id", "t-1".getBytes(UTF_8));
        producer.send(sent).get();

        assertThat(bills)
                .eventually()
                .records(String.class, GenericRecord.class)
                .anySatisfy(bill -> {
                    assertThat(bill.value().get("amount")).isEqualTo(30);
                    assertThat(bill.header("trace-id")).isEqualTo("t-1");
                });
        // This needs no serde, because the registry decodes each value to JSON.
        assertThat(bills).jsonValues().contains("{\"amount\": 30}");
    }
}
