package io.tidemark.registry.internal.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.registry.internal.format.Json;
import io.tidemark.registry.schema.RegistryError;
import io.tidemark.registry.schema.SchemaReference;
import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.registry.schema.SchemaType;
import io.tidemark.registry.schema.SchemaVersion;
import java.util.List;

/** The JSON of a schema, which is the same in Confluent's REST API and in the log. */
public final class SchemaJson {
    private SchemaJson() {}

    public static ObjectNode of(StoredVersion stored) {
        SchemaVersion version = stored.version();
        SchemaSource schema = version.schema();
        ObjectNode json = Json.object()
                .put("subject", version.subject())
                .put("version", version.version())
                .put("id", version.id())
                .put("guid", stored.guid().toString())
                .put("schemaType", schema.type().name());
        if (!schema.references().isEmpty()) {
            json.set("references", Json.of(schema.references()));
        }
        stored.contract().addTo(json);
        return json.put("schema", schema.text()).put("deleted", version.isDeleted());
    }

    public static SchemaSource source(JsonNode json) {
        if (json.path("schema").isContainerNode()) {
            throw RegistryError.INVALID_SCHEMA.exception("The field [schema] is no string; send its text as a string");
        }
        List<SchemaReference> references = Json.elements(json.path("references")).stream()
                .map(reference -> new SchemaReference(
                        reference.path("name").asText(),
                        reference.path("subject").asText(),
                        reference.path("version").asInt()))
                .toList();
        return new SchemaSource(
                type(json.path("schemaType").asText("")), json.path("schema").asText(""), references);
    }

    /** @param name empty for Avro */
    public static SchemaType type(String name) {
        return name.isEmpty()
                ? SchemaType.AVRO
                : RegistryError.INVALID_SCHEMA.unlessOneOf(SchemaType.values(), "schema type", name);
    }
}
