package io.tidemark.registry;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.util.StdConverter;
import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import com.google.protobuf.Message;
import com.google.protobuf.Struct;
import com.google.protobuf.Timestamp;
import com.google.protobuf.Value;
import io.tidemark.TopicHandle;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.registry.schema.SchemaType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.EncoderFactory;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which form of an Avro or Protobuf record each kind of class gets. */
@KafkaCluster(brokers = 1, schemaRegistry = true)
class DecodedObjectsIT {
    private static final long MILLIS = 1_700_000_000_123L;
    private static final Instant AT = Instant.ofEpochMilli(MILLIS);
    private static final LocalDate DAY = LocalDate.of(2026, 3, 1);
    private static final BigDecimal AMOUNT = new BigDecimal("30.10");

    @Topic
    TopicHandle bills;

    private SchemaRegistry registry;
    private Producer<String, byte[]> producer;

    public static class OfMillis extends JsonDeserializer<Instant> {
        @Override
        public Instant deserialize(JsonParser json, DeserializationContext context) throws IOException {
            // This returns 0 for text.
            return Instant.ofEpochMilli(json.getValueAsLong());
        }
    }

    public static class OfText extends JsonDeserializer<Instant> {
        @Override
        public Instant deserialize(JsonParser json, DeserializationContext context) throws IOException {
            return Instant.parse(json.getText());
        }
    }

    /** Jackson would take the stored milliseconds for seconds, without an error. */
    public static class ByJackson extends JsonDeserializer<Instant> {
        @Override
        public Instant deserialize(JsonParser json, DeserializationContext context) throws IOException {
            return context.readValue(json, Instant.class);
        }
    }

    public static class ByCodec extends JsonDeserializer<Instant> {
        @Override
        public Instant deserialize(JsonParser json, DeserializationContext context) throws IOException {
            return json.readValueAs(Instant.class);
        }
    }

    public static class OfSeconds extends JsonDeserializer<Instant> {
        @Override
        public Instant deserialize(JsonParser json, DeserializationContext context) throws IOException {
            JsonNode parts = context.readTree(json);
            return Instant.ofEpochSecond(
                    parts.path("seconds").asLong(), parts.path("nanos").asLong());
        }
    }

    public static class OfBytes extends JsonDeserializer<BigDecimal> {
        @Override
        public BigDecimal deserialize(JsonParser json, DeserializationContext context) throws IOException {
            return new BigDecimal(new BigInteger(json.getBinaryValue()), 2);
        }
    }

    public static class FromLong extends StdConverter<Long, Instant> {
        @Override
        public Instant convert(Long millis) {
            return Instant.ofEpochMilli(millis);
        }
    }

    record Alias(@JsonAlias("at") long time) {}

    record OwnMillis(
            @JsonDeserialize(using = OfMillis.class) Instant at) {}

    record OwnElements(
            @JsonDeserialize(contentUsing = OfMillis.class) List<Instant> times) {}

    record OwnText(@JsonDeserialize(using = OfText.class) Instant at) {}

    record Delegating(
            @JsonDeserialize(using = ByJackson.class) Instant at) {}

    record ThroughCodec(
            @JsonDeserialize(using = ByCodec.class) Instant at) {}

    record OwnSeconds(
            @JsonDeserialize(using = OfSeconds.class) Instant at) {}

    record OwnBytes(@JsonDeserialize(using = OfBytes.class) BigDecimal amount) {}

    record Converted(
            @JsonDeserialize(converter = FromLong.class) Instant at) {}

    record Formatted(@JsonFormat(pattern = "dd.MM.yyyy") LocalDate day) {}

    record Stamp(long millis) {
        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        Stamp {}
    }

    record Moment(Instant instant) {
        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        Moment {}
    }

    record Stamped(Stamp at) {}

    record Timed(Moment at, Optional<LocalDate> day, List<Instant> times) {}

    record Plain(String at, int day, byte[] amount, List<? extends Number> times) {}

    record Untyped(Object at, JsonNode amount, List<Object> times) {}

    record Legacy(Date at) {}

    record Everything(
            @JsonDeserialize(using = OfMillis.class) Instant at,
            @JsonFormat(pattern = "dd.MM.yyyy") LocalDate day,
            BigDecimal amount,
            List<Instant> times) {}

    static class Setters {
        Instant at;

        @JsonProperty("at")
        void setMillis(long millis) {
            at = Instant.ofEpochMilli(millis);
        }
    }

    static class Base64Setter {
        BigInteger cents;

        @JsonProperty("amount")
        void setBytes(String text) {
            cents = new BigInteger(Base64.getDecoder().decode(text));
        }
    }

    static class TextSetter {
        Instant at;

        @JsonProperty("at")
        void setText(String text) {
            at = Instant.parse(text);
        }
    }

    static class AnySetter {
        final Map<String, Object> all = new HashMap<>();

        @JsonAnySetter
        void put(String name, Object value) {
            all.put(name, value);
        }
    }

    @JsonIgnoreProperties({"kind", "copy", "day", "amount", "times"})
    static class TypedAnySetter<T> {
        final Map<String, T> all = new HashMap<>();

        @JsonAnySetter
        void put(String name, T value) {
            all.put(name, value);
        }
    }

    static class AnyInstants extends TypedAnySetter<Instant> {}

    static class AnyLongs extends TypedAnySetter<Long> {}

    @JsonIgnoreProperties({"kind", "copy", "day", "amount", "times"})
    record AnyComponent(@JsonAnySetter Map<String, Instant> all) {}

    @JsonIgnoreProperties({"kind", "copy", "day", "amount", "times"})
    static class AnyMillis {
        @JsonAnySetter
        @JsonDeserialize(contentUsing = OfMillis.class)
        final Map<String, Instant> all = new HashMap<>();
    }

    static class Envelope<T> {
        public T at;
    }

    static class OfLong extends Envelope<Long> {}

    static class OfInstant extends Envelope<Instant> {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
    @JsonSubTypes(@JsonSubTypes.Type(value = Paid.class, name = "paid"))
    interface Event {}

    record Paid(long at) implements Event {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
    @JsonSubTypes(@JsonSubTypes.Type(value = PaidAt.class, name = "paid"))
    interface TimedEvent {}

    record PaidAt(Instant at) implements TimedEvent {}

    record Email(String address) {
        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        Email {
            if (!address.contains("@")) {
                throw new IllegalArgumentException("no address");
            }
        }
    }

    record Copied(Email copy, String note) {}

    record Checked(Integer count) {
        Checked {
            if (count != null && count < 1) {
                throw new IllegalArgumentException("not positive");
            }
        }
    }

    enum State {
        PAID
    }

    record Defaults(String note, Integer count, State state, List<String> tags, Instant at) {}

    record CopiedAt(Email copy, Instant at) {}

    record Entry(String key) {}

    record Entries(List<Entry> fields) {}

    record StoredChange(Entries details) {}

    record By(String by) {}

    record TypedChange(By details) {}

    record Change(Map<String, Object> details) {}

    record Node(Node next) {}

    @BeforeEach
    void connect(SchemaRegistry started, Producer<String, byte[]> injected) {
        registry = started;
        producer = injected;
    }

    @Test
    void givesTheStoredFormOfAvroToAClassThatConvertsIt() throws Exception {
        sendAvro();

        assertRead(new Alias(MILLIS), new OwnMillis(AT), new OwnElements(List.of(AT)), new OwnBytes(AMOUNT));
        assertRead(new Converted(AT), new Formatted(DAY), new Stamped(new Stamp(MILLIS)), new Legacy(Date.from(AT)));
        assertThat(read(Event.class)).isEqualTo(new Paid(MILLIS));
        assertThat(read(Setters.class).at).isEqualTo(AT);
        assertThat(read(Base64Setter.class).cents).isEqualTo(AMOUNT.unscaledValue());
        assertThat(read(AnySetter.class).all).containsEntry("at", MILLIS).containsEntry("amount", "C8I=");
        assertThat(read(OfLong.class).at).isEqualTo(MILLIS);
    }

    @Test
    void givesTheStoredFormOfAvroToPlainTypes() throws Exception {
        sendAvro();

        assertThat(read(Plain.class))
                .usingRecursiveComparison()
                .isEqualTo(new Plain(
                        "" + MILLIS,
                        (int) DAY.toEpochDay(),
                        AMOUNT.unscaledValue().toByteArray(),
                        List.of(MILLIS)));
        assertThat(read(Untyped.class)).hasToString("Untyped[at=%d, amount=\"C8I=\", times=[%d]]", MILLIS, MILLIS);
        assertThat(read(Map.class).get("at")).isEqualTo(MILLIS);
        assertThat(read(JsonNode.class).path("at").asLong()).isEqualTo(MILLIS);
    }

    @Test
    void givesTheMeaningOfAvroToAClassThatNeedsIt() throws Exception {
        sendAvro();

        assertRead(new OwnText(AT), new Timed(new Moment(AT), Optional.of(DAY), List.of(AT)));
        assertRead(new Delegating(AT), new ThroughCodec(AT));
        assertThat(read(TextSetter.class).at).isEqualTo(AT);
        assertThat(read(OfInstant.class).at).isEqualTo(AT);
        assertThat(read(TimedEvent.class)).isEqualTo(new PaidAt(AT));
    }

    @Test
    void givesATimeToAnAnySetterOfTimes() throws Exception {
        sendAvro();

        assertThat(read(AnyInstants.class).all).containsEntry("at", AT);
        assertRead(new AnyComponent(Map.of("at", AT)));
    }

    @Test
    void givesTheStoredFormToAnAnySetterOfNumbers() throws Exception {
        sendAvro();

        assertThat(read(AnyLongs.class).all).containsEntry("at", MILLIS);
        assertThat(read(AnyMillis.class).all).containsEntry("at", AT);
    }

    @Test
    void leavesOutUnsetFieldsOfProtobuf() throws Exception {
        sendBill();

        assertRead(new Copied(null, null), new Checked(null), new OwnSeconds(AT));
        assertThat(read(AnySetter.class).all).containsOnlyKeys("at");
    }

    @Test
    void fillsUnsetFieldsOfProtobuf() throws Exception {
        sendBill();

        assertRead(new Defaults("", 0, null, List.of(), AT), new OwnText(AT));
    }

    @Test
    void givesTheEntriesOfAStruct() throws Exception {
        sendStruct(Map.of("by", text("ann")));

        assertRead(new StoredChange(new Entries(List.of(new Entry("by")))));
    }

    @Test
    void givesTheContentOfAStruct() throws Exception {
        sendStruct(Map.of("by", text("ann")));

        assertRead(new TypedChange(new By("ann")), new Change(Map.of("by", "ann")));
    }

    @Test
    void readsAMessageOfManyLevels() throws Exception {
        // Each level has a default value, and so two forms.
        BytesValue message = BytesValue.getDefaultInstance();
        for (int level = 0; level < 60; level++) {
            message = BytesValue.of(level == 0 ? text("x").toByteString() : message.toByteString());
        }
        sendProtobuf("message Node { Node next = 1; string note = 3; }", message);

        assertThat(read(Node.class).next().next()).isNotNull();
        assertThat(bills)
                .jsonValues()
                .ignoringExtraFields()
                .doesNotContain("{\"next\":".repeat(60) + "{\"note\":\"y\"}" + "}".repeat(60));
    }

    @Test
    void aWideMessageHasTheDefaultsThatTheExpectedJsonNames() throws Exception {
        String numbers = IntStream.rangeClosed(2, 30)
                .mapToObj(number -> "int32 n%d = %d;".formatted(number, number))
                .collect(Collectors.joining());
        sendProtobuf("message Wide { bytes id = 1; " + numbers + " }", BytesValue.of(ByteString.copyFromUtf8("abc")));

        assertThat(bills)
                .jsonValues()
                .contains("{\"id\":\"YWJj\"}")
                .doesNotContain("{\"id\":\"YWJj\",\"n20\":0}")
                .ignoringExtraFields()
                .contains("{\"id\":\"YWJj\",\"n20\":0}")
                .doesNotContain("{\"n20\":1}");
    }

    @Test
    void eachFieldOfAvroGetsItsOwnForm() throws Exception {
        sendAvro();

        assertRead(new Everything(AT, DAY, AMOUNT, List.of(AT)));
        assertThatThrownBy(() -> read(Copied.class)).hasMessageContaining("no address");
    }

    @Test
    void refusedDefaultDoesNotChangeATime() throws Exception {
        sendBill();

        assertRead(new CopiedAt(null, AT));
    }

    @Test
    void structMayHaveTheKeysUnderWhichProtobufStoresIt() throws Exception {
        Struct inner = Struct.newBuilder()
                .putFields(
                        "",
                        Value.newBuilder()
                                .setStructValue(Struct.getDefaultInstance())
                                .build())
                .build();
        sendStruct(Map.of(
                "fields",
                text("name"),
                "struct_value",
                Value.newBuilder().setStructValue(inner).build()));

        assertRead(new Change(Map.of("fields", "name", "struct_value", Map.of("", Map.of()))));
        assertThat(bills).jsonValues().contains("{\"details\":{\"fields\":\"name\",\"struct_value\":{\"\":{}}}}");
    }

    private void sendAvro() throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        BinaryEncoder out = EncoderFactory.get().directBinaryEncoder(bytes, null);
        out.writeString("paid");
        out.writeString("nobody");
        out.writeLong(MILLIS);
        out.writeLong(DAY.toEpochDay());
        out.writeBytes(AMOUNT.unscaledValue().toByteArray());
        out.writeLong(1);
        out.writeLong(MILLIS);
        out.writeArrayEnd();
        send(SchemaType.AVRO, """
                {'type':'record','name':'Bill','fields':[
                  {'name':'kind','type':'string'},
                  {'name':'copy','type':'string'},
                  {'name':'at','type':{'type':'long','logicalType':'timestamp-millis'}},
                  {'name':'day','type':{'type':'int','logicalType':'date'}},
                  {'name':'amount','type':{'type':'bytes','logicalType':'decimal','precision':9,'scale':2}},
                  {'name':'times','type':{'type':'array','items':{'type':'long','logicalType':'timestamp-millis'}}}]}""", bytes.toByteArray());
    }

    private void sendBill() throws Exception {
        sendProtobuf(
                """
                import 'google/protobuf/timestamp.proto';
                message Bill { google.protobuf.Timestamp at = 1; string copy = 2; string note = 3; int32 count = 4;
                  State state = 5; repeated string tags = 6; }
                enum State { STATE_UNSPECIFIED = 0; PAID = 1; }""",
                inFirstField(Timestamp.newBuilder()
                        .setSeconds(AT.getEpochSecond())
                        .setNanos(AT.getNano())
                        .build()));
    }

    private void sendStruct(Map<String, Value> fields) throws Exception {
        sendProtobuf(
                "import 'google/protobuf/struct.proto'; message Change { google.protobuf.Struct details = 1; }",
                inFirstField(Struct.newBuilder().putAllFields(fields).build()));
    }

    private static Value text(String text) {
        return Value.newBuilder().setStringValue(text).build();
    }

    /** Bytes and a message have the same encoding. */
    private static Message inFirstField(Message message) {
        return BytesValue.of(message.toByteString());
    }

    private void sendProtobuf(String schema, Message message) throws Exception {
        // The zero is the index of the first message of the schema.
        byte[] data = ByteBuffer.allocate(1 + message.getSerializedSize())
                .put((byte) 0)
                .put(message.toByteArray())
                .array();
        send(SchemaType.PROTOBUF, "syntax = 'proto3';\n" + schema, data);
    }

    private void send(SchemaType type, String schema, byte[] data) throws Exception {
        int id = registry.subject(bills.name() + "-value")
                .register(SchemaSource.of(type, schema.replace('\'', '"')))
                .id();
        byte[] value = ByteBuffer.allocate(5 + data.length)
                .put((byte) 0)
                .putInt(id)
                .put(data)
                .array();
        producer.send(new ProducerRecord<>(bills.name(), value)).get();
    }

    private void assertRead(Object... expected) {
        for (Object object : expected) {
            assertThat((Object) read(object.getClass())).isEqualTo(object);
        }
    }

    private <T> T read(Class<T> type) {
        List<T> values = new ArrayList<>();
        assertThat(bills).records(String.class, type).anySatisfy(record -> values.add(record.value()));
        return values.get(0);
    }
}
