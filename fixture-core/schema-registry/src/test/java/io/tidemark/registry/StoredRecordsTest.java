package io.tidemark.registry;

import static io.tidemark.registry.Schemas.EMPTY;
import static io.tidemark.registry.Schemas.WITH_DEFAULT;
import static io.tidemark.registry.Schemas.proto;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.registry.internal.store.SchemaStore;
import io.tidemark.registry.internal.store.StoreRecord;
import io.tidemark.registry.schema.Compatibility;
import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.registry.schema.SchemaType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The registry reads the records that earlier commits have written to its topic. See the README beside the files. */
class StoredRecordsTest extends ServedInMemory {
    @ParameterizedTest
    @ValueSource(strings = {"backslash", "defaults", "quote", "regex", "mixed"})
    void protobufWithoutEscapesIsRepairedAndKeepsItsIds(String subject) throws IOException {
        JsonNode stored = load("format-1-f5ae3ab3.txt").get(subject);
        SchemaSource original = SchemaSource.file("escapes/" + subject + ".proto");

        String served = registerAndServe(subject, original);

        assertThat(RoundTripTest.strings(served))
                .containsExactlyInAnyOrderElementsOf(RoundTripTest.strings(original.text()));
        assertThat(rest.send("GET /subjects/" + subject + "/versions/latest").at("/id"))
                .isEqualTo(stored.path("id"));
        assertThat(rest.register(subject, SchemaSource.of(SchemaType.PROTOBUF, original.text() + "message Added {}"))
                        .text())
                .contains("'version':2,'id':8");

        // A deletion writes the record again.
        rest.send("DELETE /subjects/" + subject + "/versions/1");
        store.load();
        assertThat(rest.send("GET /schemas/guids/" + stored.path("guid").asText())
                        .at("/schema")
                        .asText())
                .isEqualTo(served);
    }

    @Test
    void invalidDefaultStaysReadable() throws IOException {
        JsonNode stored = load("format-1-f5ae3ab3.txt").get("null-default");

        assertThat(rest.register(
                                "null-default",
                                SchemaSource.of(
                                        SchemaType.AVRO, stored.path("schema").asText()))
                        .id())
                .isEqualTo(6);
        assertThat(rest.register("null-default", EMPTY).id()).isEqualTo(8);
    }

    /** Its string has a quote, a semicolon and a line break, which look like its end. */
    @Test
    void versionThatCannotBeRepairedIsNamedAndBlocksNoOther() throws IOException {
        load("format-1-f5ae3ab3.txt");

        rest.register("ambiguous", proto("")).hasError(42201, "stored ambiguous version 1", "delete it");
        assertThat(rest.send("POST /subjects/other/versions?normalize=true", proto(""))
                        .id())
                .isEqualTo(8);
        rest.send("DELETE /subjects/ambiguous/versions/1");
        assertThat(rest.register("ambiguous", proto("")).id()).isEqualTo(8);
    }

    @Test
    void secondFormatIsServedAsItIsStored() throws IOException {
        Map<String, JsonNode> stored = load("format-2-9a580669.txt");

        assertThat(stored)
                .hasSize(8)
                .allSatisfy((subject, value) -> assertThat(
                                rest.send("GET /subjects/" + subject + "/versions/1?deleted=true")
                                        .at(""))
                        .isEqualTo(((ObjectNode) value).remove(List.of("globalId", "format"))));
        assertThat(rest.register("mixed", SchemaSource.file("escapes/mixed.proto"))
                        .id())
                .isEqualTo(5);
        assertThat(rest.register("contract", EMPTY).id()).isEqualTo(7);
        assertThat(rest.register("contract", WITH_DEFAULT).text()).contains("'id':8", "'owner':'shop'", "'type':'CEL'");
    }

    @Test
    void laterFormatIsRefused() {
        MemoryLog later = new MemoryLog();
        later.append(new StoreRecord("{\"keytype\":\"SCHEMA\"}", "{\"format\":3}"));

        assertThatThrownBy(new SchemaStore(later, Compatibility.NONE, true)::load)
                .hasMessageContaining("later release");
    }

    /** Returns the last value of each subject. */
    private Map<String, JsonNode> load(String file) throws IOException {
        Map<String, JsonNode> values = new HashMap<>();
        for (String line : Files.readAllLines(Path.of("src/test/resources/released/records", file))) {
            String[] parts = line.split("\t", 2);
            log.append(new StoreRecord(parts[0], parts[1]));
            values.put(JacksonJson.parse(parts[0]).path("subject").asText(), JacksonJson.parse(parts[1]));
        }
        store.load();
        return values;
    }
}
