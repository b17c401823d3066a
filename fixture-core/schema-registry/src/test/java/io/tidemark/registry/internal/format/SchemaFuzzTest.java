package io.tidemark.registry.internal.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.registry.schema.RegistryException;
import io.tidemark.registry.schema.SchemaType;
import io.tidemark.rules.FuzzInputs;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A text is refused with an error of the registry, or is a schema whose served text gives the same schema again. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
public class SchemaFuzzTest {
    /** The first character chooses the format: A, J, or else Protobuf. */
    public static void fuzzerTestOneInput(byte[] input) {
        String text = new String(input, StandardCharsets.UTF_8);
        SchemaType type =
                text.startsWith("A") ? SchemaType.AVRO : text.startsWith("J") ? SchemaType.JSON : SchemaType.PROTOBUF;
        ParsedSchema parsed;
        try {
            parsed = Formats.parse(type, text.substring(Math.min(1, text.length())), Map.of());
        } catch (RegistryException e) {
            return;
        }
        assertThat(Formats.parse(type, parsed.canonical(), Map.of()).canonical())
                .isEqualTo(parsed.canonical());
    }

    @Test
    void passesItsExamplesAndFindings() throws Exception {
        Stream<String> examples = Stream.of("""
                A{"type":"record","name":"a.Order","fields":[{"name":"id","type":["null","string"],"default":null},
                {"name":"next","type":{"type":"array","items":"Order"},"aliases":["b"]}]}""", """
                J{"$id":"urn:a","type":"object","$defs":{"b":{"$anchor":"c","enum":[1,"é"]}},
                "properties":{"id":{"$ref":"#c"}},"patternProperties":{"^\\\\p{Letter}+$":{"type":"string"}}}""", """
                Psyntax = "proto3"; package a; option java_package = "a\\\\b\\x41\\"";
                /* c */ message Order { map<string, int32> m = 1 [deprecated = true]; oneof o { Kind k = 2; }
                reserved 4 to 6; enum Kind { A = 0; } } // d""");

        FuzzInputs.replay(
                SchemaFuzzTest.class,
                SchemaFuzzTest::fuzzerTestOneInput,
                examples.map(text -> text.getBytes(StandardCharsets.UTF_8)).toList());
    }
}
