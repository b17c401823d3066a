package io.tidemark.registry;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.networknt.schema.JsonSchema;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.SpecVersion;
import io.apicurio.registry.content.TypedContent;
import io.apicurio.registry.protobuf.rules.compatibility.ProtobufCompatibilityChecker;
import io.apicurio.registry.rules.compatibility.CompatibilityLevel;
import io.tidemark.registry.internal.format.Formats;
import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.registry.schema.SchemaType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks our rules for Protobuf and JSON Schema with independent libraries, at the level BACKWARD. Each change in the
 * folder {@code pairs} gets the same verdict from both, except the listed ones, where the library deviates from
 * the rule of Confluent's registry. If the lists for Protobuf become empty, Apicurio's library can replace our rules.
 */
class CompatibilityBesideLibrariesTest {
    /** Has a document for each refused change that the old schema allows and the next one does not. */
    private static final String DOCUMENTS = """
            [null, true, 0, 1, 1.25, 1.5, 2, 3, 4, "", "a", "b", "ab",
             [], [null], [true], ["a"], [1, 1], [1, "a"],
             {}, {"a": null}, {"a": 1}, {"a": "a"}, {"ab": 1}, {"ab": "a"}, {"a": {"a": 1}}, {"a": 1, "b": 1}]
            """;

    @Test
    void apicurioDeviatesForProtobufOnlyInTheListedChanges() throws IOException {
        Deviations found = deviations(SchemaType.PROTOBUF, CompatibilityBesideLibrariesTest::apicurioAccepts);

        assertThat(found.onlyLibraryAccepts())
                .containsExactlyInAnyOrder(
                        "any message may be in a record (reversed)",
                        "a oneof keeps one field",
                        "no field can move into an existing oneof",
                        "no field can move into an existing oneof (reversed)",
                        "the package is part of each name",
                        "the package is part of each name (reversed)");
        List<String> refused = new ArrayList<>(List.of("fields can be added and removed (reversed)"));
        Stream.of(
                        "fields match by number",
                        "varints replace each other",
                        "bool is a varint",
                        "sint32 and sint64 replace each other",
                        "string and bytes replace each other",
                        "fixed32 and sfixed32 replace each other",
                        "an enum is a varint",
                        "a string can become repeated",
                        "optional does not change the encoding",
                        "a map can be renamed")
                .forEach(rule -> refused.addAll(List.of(rule, rule + " (reversed)")));
        assertThat(found.onlyLibraryRefuses()).containsExactlyInAnyOrderElementsOf(refused);
    }

    /** A validator compares no schemas, but a document that only the old schema allows proves a change incompatible. */
    @Test
    void validatorDeviatesForJsonOnlyInTheListedChanges() throws IOException {
        List<JsonNode> documents =
                new ObjectMapper().readerForListOf(JsonNode.class).readValue(DOCUMENTS);

        Deviations found = deviations(
                SchemaType.JSON,
                change -> allowed(change.next(), documents).containsAll(allowed(change.old(), documents)));

        // Confluent compares unions by their form, even if the next one allows all old documents.
        assertThat(found.onlyLibraryAccepts())
                .containsExactlyInAnyOrder("a list of types is an anyOf", "members of a union cannot be merged");
        // Confluent counts a default as a value, and a validator ignores it.
        assertThat(found.onlyLibraryRefuses()).containsExactly("a required property may have a default");
    }

    private record Deviations(List<String> onlyLibraryAccepts, List<String> onlyLibraryRefuses) {}

    private static Deviations deviations(SchemaType type, Predicate<SchemaChange> libraryAccepts) throws IOException {
        Deviations found = new Deviations(new ArrayList<>(), new ArrayList<>());
        for (SchemaChange change : SchemaChange.all(type)) {
            boolean isAccepted = Formats.violations(
                            Formats.parse(type, change.next().text(), Map.of()),
                            Formats.parse(type, change.old().text(), Map.of()))
                    .isEmpty();
            if (libraryAccepts.test(change) != isAccepted) {
                (isAccepted ? found.onlyLibraryRefuses() : found.onlyLibraryAccepts()).add(change.name());
            }
        }
        return found;
    }

    private static boolean apicurioAccepts(SchemaChange change) {
        return new ProtobufCompatibilityChecker()
                .testCompatibility(
                        CompatibilityLevel.BACKWARD, List.of(content(change.old())), content(change.next()), Map.of())
                .isCompatible();
    }

    private static TypedContent content(SchemaSource schema) {
        return TypedContent.create(schema.text(), "application/x-protobuf");
    }

    private static List<JsonNode> allowed(SchemaSource schema, List<JsonNode> documents) {
        JsonSchema validator =
                JsonSchemaFactory.getInstance(SpecVersion.VersionFlag.V7).getSchema(schema.text());
        return documents.stream()
                .filter(document -> validator.validate(document).isEmpty())
                .toList();
    }
}
