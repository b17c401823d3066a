package io.tidemark.samples;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.tidemark.TopicHandle;
import io.tidemark.assertions.TypedRecord;
import io.tidemark.clients.RecordDeserializer;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.GenericRecordBuilder;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;

/** The snippets of the pages about assertions on records. */
class DocsRecordsIT {
    record Bill(int amount) {}

    static class BillDeserializer implements Deserializer<Bill> {
        @Override
        public Bill deserialize(String topic, byte[] data) {
            return new Bill(Integer.parseInt(new String(data, UTF_8).replaceAll("\\D", "")));
        }
    }

    @Test
    @KafkaCluster
    void json(@Topic TopicHandle bills, Producer<String, String> producer) throws Exception {
        producer.send(new ProducerRecord<>(bills.name(), "order-1", "{\"currency\":\"EUR\",\"amount\":30}"));
        producer.send(new ProducerRecord<>(bills.name(), "order-1", null)).get();

        // docs: typed records
        assertThat(bills)
                .eventually()
                .records(String.class, Bill.class)
                .anySatisfy(bill -> assertThat(bill.isTombstone()).isTrue())
                .satisfy(all -> all.extracting(TypedRecord::key, TypedRecord::value)
                        .containsExactly(tuple("order-1", new Bill(30)), tuple("order-1", null)));
        // docs: end

        assertThat(bills)
                .records(RecordDeserializer.of(new StringDeserializer(), new BillDeserializer()))
                .anySatisfy(bill -> assertThat(bill.value()).isEqualTo(new Bill(30)));

        // docs: json values
        assertThat(bills).jsonValues().contains("{\"amount\": 30.0, \"currency\": \"EUR\"}");
        assertThat(bills).jsonValues().ignoringExtraFields().doesNotContain("{\"currency\": \"USD\"}");
        // docs: end
    }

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
        assertThat(bills).jsonValues().contains("{\"amount\": 30}");
    }
}
