package io.tidemark.registry;

import static io.tidemark.registry.Schemas.proto;
import static io.tidemark.registry.Schemas.whole;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.registry.schema.SchemaType;
import java.io.IOException;
import java.util.Base64;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProtobufTest extends ServedInMemory {
    private static final String WITH_MAP =
            "syntax = 'proto3'; message M { map<string, int32> all = 1; message Inner { int32 n = 1; } }";

    /** What a serializer sends for the class that protoc generates from it. */
    private static final String GENERATED = "syntax = 'proto3'; message M { repeated .M.AllEntry all = 1;"
            + " message AllEntry { option map_entry = true; string key = 1; int32 value = 2; }"
            + " message Inner { int32 n = 1; } }";

    @ParameterizedTest
    @ValueSource(strings = {"backslash", "defaults", "quote", "regex", "mixed"})
    void escapesAreServed(String name) {
        SchemaSource file = SchemaSource.file("escapes/" + name + ".proto");

        String served = registerAndServe("a", file);

        assertThat(RoundTripTest.strings(served))
                .containsExactlyInAnyOrderElementsOf(RoundTripTest.strings(file.text()));
        SchemaSource next = SchemaSource.of(SchemaType.PROTOBUF, file.text() + "message Added {}");
        assertThat(rest.register("a", next).at("/version").asInt()).isEqualTo(2);
    }

    @Test
    void serializedFormHasTheValuesOfStrings() throws IOException {
        rest.register("a", SchemaSource.file("escapes/defaults.proto"));

        String serialized = serialized("a");

        assertThat(descriptor(serialized).getMessageType(0).getFieldList())
                .extracting(FieldDescriptorProto::getDefaultValue)
                .containsExactly("C:\\temp", "\\001\\377");
        assertThat(rest.register("b", SchemaSource.of(SchemaType.PROTOBUF, serialized))
                        .id())
                .isEqualTo(1);
    }

    @Test
    void numbersAndCommentsAreReadAsProtocDoes() {
        String served = registerAndServe(
                "a",
                proto("syntax = 'proto2'; // first\rmessage M { optional double a = 010 [default = 1e+3]; /* second */"
                        + " optional string b = 2 [default = '// ' /* third */ '\\d']; } enum E { LOW = -0x10; }"));

        assertThat(served).contains("a = 8 [default = 1e3]", "b = 2 [default = \"// \\d\"]", "LOW = -16");
    }

    @Test
    void whatWireWouldDropOrMisreadIsRefused() {
        rest.register("a", proto("syntax = 'proto2'; message M { oneof o { group Lost = 1 {} } }"))
                .hasError(42201, "drops", "Lost");
        rest.register("a", proto("\n\u00a0int32 a = 1;")).hasError(42201, "line 2", "U+00A0");
        rest.register("a", proto("int32 a = 1; /* open")).hasError(42201, "comment without an end");
        rest.register("a", whole(SchemaType.PROTOBUF, "edition = '2023'; message M {}"))
                .hasError(42201, "editions are not supported");
    }

    @Test
    void confluentsFilesAreBuiltIn() throws IOException {
        registerAndServe("a", proto("""
                syntax = 'proto3';
                package shop;
                import 'confluent/meta.proto';
                import 'confluent/type/decimal.proto';
                import 'confluent/type/variant.proto';
                message Price {
                  confluent.type.Decimal amount = 1 [(confluent.field_meta) = { params: [{ key: 'scale', value: '2' }] }];
                  confluent.type.Variant more = 2;
                }"""));

        assertThat(decoded("a", "00" + "0a050a01071802")).isEqualTo("{'amount':{'value':'Bw==','scale':2}}");
    }

    @Test
    void groupsAreComparedAndDecoded() throws IOException {
        String file = "syntax = 'proto2'; message M { repeated group Line = 1 { optional int32 n = 2; } }";
        registerAndServe("a", proto(file));

        assertThat(decoded("a", "00" + "0b10050c")).isEqualTo("{'line':[{'n':5}]}");
        assertThat(rest.send("POST /subjects/a", SchemaSource.of(SchemaType.PROTOBUF, serialized("a")))
                        .id())
                .isEqualTo(1);
        rest.register("a", proto(file.replace("int32", "string"))).hasError(40901, "FIELD_SCALAR_KIND_CHANGED");
        rest.register("a", proto(file.replace("repeated group Line = 1", "repeated Line line = 1; message Line")))
                .hasError(40901, "FIELD_NAMED_TYPE_CHANGED");
    }

    @Test
    void generatedClassWithAMapBeforeANestedMessageIsFound() {
        rest.register("a", proto(WITH_MAP));

        assertThat(rest.send("POST /subjects/a?normalize=true", proto(GENERATED))
                        .id())
                .isEqualTo(1);
        assertThat(rest.send("POST /subjects/a/versions?normalize=true", proto(GENERATED))
                        .id())
                .isEqualTo(1);
    }

    @Test
    void indexesOfANormalizingSerializerSkipTheEntriesOfMaps() throws IOException {
        rest.register("plain", proto(GENERATED));
        rest.send("POST /subjects/normalized/versions?normalize=true", proto(GENERATED));

        assertThat(decoded("plain", "040002" + "0805")).isEqualTo("{'n':5}");
        assertThat(decoded("normalized", "040000" + "0805")).isEqualTo("{'n':5}");
    }

    @Test
    void normalizingKeepsOptionsAndReservedNumbers() {
        String request = "POST /subjects/a/versions?normalize=true";
        rest.send(request, proto("int32 a = 1 [(p.rule) = {min: 1, max: 2}]; reserved 2, 3;"));

        assertThat(rest.send(
                                request,
                                proto("reserved 3; reserved 2 to 2; int32 a = 1 [(rule).max = 2, (rule).min = 1];"))
                        .id())
                .isEqualTo(1);
        assertThat(rest.send(request, proto("int32 a = 1 [(rule) = {min: 1, max: 9}]; reserved 2, 3;"))
                        .id())
                .isEqualTo(2);
        assertThat(rest.send(request, proto("int32 a = 1 [(rule) = {min: 1, max: 9}]; reserved 2;"))
                        .id())
                .isEqualTo(3);
    }

    private String serialized(String subject) {
        return rest.send("GET /subjects/" + subject + "/versions/1?format=serialized")
                .at("/schema")
                .asText();
    }

    private static FileDescriptorProto descriptor(String serialized) throws IOException {
        return FileDescriptorProto.parseFrom(Base64.getDecoder().decode(serialized));
    }

    private String decoded(String subject, String hex) throws IOException {
        return store.parsed(new SubjectHandle(store, subject).latest())
                .decode(HexFormat.of().parseHex(hex))
                .replace('"', '\'');
    }
}
