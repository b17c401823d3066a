package io.tidemark.chaos.exactlyonce;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.EnumValue;
import com.google.protobuf.TextFormat;
import io.tidemark.chaos.internal.numbered.twins.Rounds;
import java.util.List;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.GenericRecordBuilder;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Messages as a user pastes them, with the rules of {@code verify()}. */
class RealMessagesTest {
    private static final long NUMBER = 10_017_003;

    private static InputExample of(Object key, Object value) {
        return new InputExample(new ProducerRecord<>("orders", key, value), false, true);
    }

    @ParameterizedTest
    @CsvSource({
        "7c4d32e9-4999-434b-953a-9467f09b023f, 7c4d32e9-4999-434b-953a-000010017003",
        "urn:uuid:7c4d32e9-4999-434b-953a-9467f09b023f, urn:uuid:7c4d32e9-4999-434b-953a-000010017003",
        "11111111-2222-4333-8444-000000${n}, 11111111-2222-4333-8444-000010017003",
        "01HZX3K9QWE7RTB4N8M2VCP5AD, 01HZX3K9QWE7RTB4N010017003",
        "65f1c0ffee0ddba11ad0beef, 65f1c0ffee0ddba010017003",
        "9123456789012345678, 1000000000010017003",
        "2123456789, 1010017003",
        "912345678, 110017003",
        "ORD-0000004711, ORD-0010017003",
        "o-1, o-10017003"
    })
    void idKeepsItsFormAndShowsItsNumber(String id, String expected) {
        assertThat(of(null, "{\"id\":\"" + id + "\"}").apply(NUMBER).value())
                .isEqualTo("{\"id\":\"" + expected + "\"}");
        assertThat(Rounds.numbersIn(expected)).contains(NUMBER);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            {"id": "e-1", "subject": "/o/ord-1001", "data": {"id": "ord-1001"}} | {"id": "e-#", "subject": "/o/ord-#", "data": {"id": "ord-#"}}
            {"payload": {"after": {"count": 1, "user": {"id": 1}, "id": 1}}}    | {"payload": {"after": {"count": 1, "user": {"id": 1}, "id": #}}}
            {"meta": {"eventId": 1}, "order": {"id": 2, "items": [{"id": 2}]}}  | {"meta": {"eventId": #}, "order": {"id": #, "items": [{"id": 2}]}}
            {"Message": "{\\"orderId\\": \\"a1\\", \\"to\\": \\"Zoë\\"}"}       | {"Message": "{\\"orderId\\": \\"a#\\", \\"to\\": \\"Zoë\\"}"}
            {"type": "InvoicePaid", "invoiceId": {"long": 4}, "shopId": 4}      | {"type": "InvoicePaid", "invoiceId": {"long": #}, "shopId": 4}
            {"eventId": "e-${n}", "orderId": "o-1"}                             | {"eventId": "e-#", "orderId": "o-1"}
            {"eventId": 1, "orderId": "o-${n % 2}"}                             | {"eventId": #, "orderId": "o-1"}
            """)
    void variesTheIdsOfAnEnvelope(String example, String expected) {
        assertThat(of(null, example).apply(NUMBER).value()).isEqualTo(expected.replace("#", "" + NUMBER));
    }

    @Test
    void saysWhatItVariesInKeyValueAndHeaders() {
        var example = new ProducerRecord<>("orders", "{\"id\": 1}", "{\"after\": {\"id\": 1, \"customerId\": 1}}");
        example.headers()
                .add("ce_id", "e-7".getBytes(UTF_8))
                .add("version", "1".getBytes(UTF_8))
                .add("messageId", new byte[] {0, -1})
                .add("empty", null);

        assertThat(new InputExample(example, false, true).describe())
                .startsWith(
                        "The inputs differ in key.id, value.after.id, header.ce_id. They all have the same value.after.customerId, header.messageId.");
    }

    @Test
    void namesAnIdThatItCannotVary() {
        assertThat(of(null, "{\"id\": 1, \"orderId\": 2.0}").describe())
                .contains("differ in value.id.", "the same value.orderId.");
    }

    @Test
    void copiesARecordOfAvro() {
        Schema data = SchemaBuilder.record("Data")
                .fields()
                .requiredLong("id")
                .requiredLong("shopId")
                .optionalString("note")
                .endRecord();
        Schema event = SchemaBuilder.record("Event")
                .fields()
                .requiredString("eventId")
                .name("data")
                .type(data)
                .noDefault()
                .endRecord();
        GenericRecord example = new GenericRecordBuilder(event)
                .set("eventId", "e-1")
                .set(
                        "data",
                        new GenericRecordBuilder(data)
                                .set("id", 7L)
                                .set("shopId", 7L)
                                .build())
                .build();

        ProducerRecord<?, ?> made = of(7L, example).apply(NUMBER);

        assertThat(made.key()).isEqualTo(NUMBER);
        assertThat(made.value())
                .hasToString(
                        "{\"eventId\": \"e-10017003\", \"data\": {\"id\": 10017003, \"shopId\": 7, \"note\": null}}");
        assertThat(example.get("eventId")).isEqualTo("e-1");
    }

    @Test
    void copiesAMessageOfProtobuf() throws Exception {
        var type = FileDescriptor.buildFrom(TextFormat.parse("""
                message_type { name: "Event"
                  field { name: "id" number: 1 type: TYPE_INT32 }
                  field { name: "records" number: 2 type_name: "Event" label: LABEL_REPEATED }
                  field { name: "order_id" number: 3 type: TYPE_STRING } }
                """, FileDescriptorProto.class), new FileDescriptor[0])
                .getMessageTypes()
                .get(0);
        var example = DynamicMessage.newBuilder(type);
        var expected = DynamicMessage.newBuilder(type);
        TextFormat.merge("id: 4 records { order_id: 'o-1' }", example);
        TextFormat.merge("id: 10017003 records { order_id: 'o-10017003' }", expected);

        assertThat(of(null, example.build()).apply(NUMBER).value()).isEqualTo(expected.build());
        assertThat(of(null, EnumValue.newBuilder().setName("n-${n}").build())
                        .apply(NUMBER)
                        .value())
                .isEqualTo(EnumValue.newBuilder().setName("n-10017003").build());
    }

    @Test
    void variesAnObjectInWhatItsSerializerWrites() {
        ExampleRecords records = new ExampleRecords(
                new ProducerRecord<>("orders", new Object()), false, true, (topic, headers, content, isKey) -> {
                    headers.add("__TypeId__", "Order".getBytes(UTF_8));
                    return "\0\0\0\0\1{\"id\":1,\"to\":\"Zoë\"}".getBytes(UTF_8);
                });

        ProducerRecord<byte[], byte[]> made = records.of(NUMBER, () -> null).get(0);

        assertThat(made.value()).asString(UTF_8).isEqualTo("\0\0\0\0\1{\"id\":10017003,\"to\":\"Zoë\"}");
        assertThat(made.headers())
                .extracting(header -> new String(header.value(), UTF_8))
                .containsExactly("Order");
    }

    @Test
    void refusesBytesWithoutFields() {
        assertThatThrownBy(() -> of(null, new byte[] {0, 0, 0, 0, 1, 6, 'o', '-', '1'}))
                .hasMessageContaining("Pass the object of Avro or Protobuf itself");
    }

    @Test
    void numbersKeepTheirLength() {
        Rounds rounds = Rounds.ofSeed(79);

        assertThat(List.of(rounds.from(0), rounds.afterInputs(17_000)))
                .allMatch(number -> number.toString().length() == Rounds.DIGITS);
    }
}
