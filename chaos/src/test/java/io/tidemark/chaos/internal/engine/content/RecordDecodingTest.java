package io.tidemark.chaos.internal.engine.content;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.Field;
import com.google.protobuf.Option;
import com.google.protobuf.Timestamp;
import io.tidemark.chaos.internal.engine.result.Question;
import io.tidemark.state.ReplicaRecord;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericRecordBuilder;
import org.apache.kafka.common.serialization.LongSerializer;
import org.junit.jupiter.api.Test;

class RecordDecodingTest {
    private static final byte[] INPUT = {8, (byte) 200, 1};
    private static final byte[] OTHER = {8, 1};

    private final Map<String, RecordDecoding.Decoder> decoders = new HashMap<>();
    private final RecordDecoding decoding = new RecordDecoding(
            List.of(), decoders, value -> Optional.of("orders").filter(topic -> Arrays.equals(value, INPUT)));

    private Map<String, List<String>> read(String topic, byte[] value) {
        return decoding.fieldsOfOutput(topic, ReplicaRecord.unstored(null, value, List.of()));
    }

    private List<Question> questions() {
        return decoding.questions(topic -> true);
    }

    @Test
    void onlyBinaryValuesRaiseAQuestion() {
        read("texts", "Gr\u00fc\u00dfe\tand\na \\x00".getBytes(UTF_8));
        read("counts", new LongSerializer().serialize("", 7L));
        read("tombstones", null);
        read("bills", OTHER);

        assertThat(questions()).extracting(Question::difference).containsExactly("undecoded values in bills");
        assertThat(questions().get(0).seen()).contains(".decoding(\"bills\", ");
    }

    @Test
    void copyOfAnInputIsReadLikeThatInput() {
        decoders.put("orders", value -> Map.of("id", 200));

        assertThat(read("orders.DLT", INPUT)).isEqualTo(Map.of("value.id", List.of("200")));
        assertThat(questions()).isEmpty();
    }

    @Test
    void decoderThatFailsOrDecodesNothingRaisesTheQuestion() {
        decoders.put("a", value -> Integer.valueOf("thirty"));
        decoders.put("b", value -> null);
        decoders.put("c", value -> value);

        decoders.keySet().forEach(topic -> read(topic, OTHER));

        assertThat(questions()).hasSize(3);
        assertThat(questions().get(0).seen()).contains("NumberFormatException", "thirty");
    }

    @Test
    void messageOfProtobufHasTheFieldsOfItsSchema() {
        decoders.put("bills", Field::parseFrom);
        Field message = Field.newBuilder()
                .setName("order-7")
                .setKind(Field.Kind.TYPE_BOOL)
                .addOptions(Option.newBuilder().setValue(Any.newBuilder().setValue(ByteString.copyFromUtf8("raw"))))
                .build();

        assertThat(read("bills", message.toByteArray()))
                .containsEntry("value.name", List.of("order-7"))
                .containsEntry("value.kind", List.of("TYPE_BOOL"))
                .containsEntry("value.number", List.of("0"))
                .containsEntry("value.options[].value.value", List.of("raw"));
    }

    @Test
    void timestampOfProtobufIsOneTime() {
        decoders.put("bills", Timestamp::parseFrom);

        assertThat(read(
                        "bills",
                        Timestamp.newBuilder()
                                .setSeconds(60)
                                .setNanos(5_000_000)
                                .build()
                                .toByteArray()))
                .isEqualTo(Map.of("value", List.of("1970-01-01T00:01:00.005Z")));
    }

    @Test
    void recordOfAvroHasTheFieldsOfItsSchema() {
        decoders.put(
                "bills",
                value -> new GenericRecordBuilder(SchemaBuilder.record("Bill")
                                .fields()
                                .requiredLong("id")
                                .endRecord())
                        .set("id", 7L)
                        .build());

        assertThat(read("bills", OTHER)).isEqualTo(Map.of("value.id", List.of("7")));
    }
}
