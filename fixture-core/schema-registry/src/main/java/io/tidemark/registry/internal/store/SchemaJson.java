package io.tidemark.registry.internal.store;

import static io.tidemark.broker.text.JsonValue.Kind.ARRAY;
import static io.tidemark.broker.text.JsonValue.Kind.OBJECT;

import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonObject;
import io.tidemark.registry.schema.RegistryError;
import io.tidemark.registry.schema.SchemaReference;
import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.registry.schema.SchemaType;
import io.tidemark.registry.schema.SchemaVersion;
import java.util.List;

/** The JSON of a schema, which is the same in Confluent's REST API and in the log. */
public final class SchemaJson {
    private SchemaJson() {}

    public static JsonObject of(StoredVersion stored) {
        SchemaVersion version = stored.version();
        SchemaSource schema = version.schema();
        JsonObject json = JsonObject.EMPTY
                .with("subject", version.subject())
                .with("version", version.version())
                .with("id", version.id())
                .with("guid", stored.guid().toString())
                .with("schemaType", schema.type().name());
        if (!schema.references().isEmpty()) {
            json = json.with(
                    "references",
                    schema.references().stream().map(SchemaJson::of).toList());
        }
        return stored.contract().addedTo(json).with("schema", schema.text()).with("deleted", version.isDeleted());
    }

    private static JsonObject of(SchemaReference reference) {
        return JsonObject.EMPTY
                .with("name", reference.name())
                .with("subject", reference.subject())
                .with("version", reference.version());
    }

    public static SchemaSource source(JsonValue json) {
        if (json.path("schema").is(OBJECT) || json.path("schema").is(ARRAY)) {
            throw RegistryError.INVALID_SCHEMA.exception("The field [schema] is no string; send its text as a string");
        }
        List<SchemaReference> references = json.path("references").elements().stream()
                .map(reference -> new SchemaReference(
                        reference.path("name").text(),
                        reference.path("subject").text(),
                        reference.path("version").intOr(0)))
                .toList();
        return new SchemaSource(
                type(json.path("schemaType").textOr("")), json.path("schema").textOr(""), references);
    }

    /** @param name empty for Avro */
    public static SchemaType type(String name) {
        return name.isEmpty()
                ? SchemaType.AVRO
                : RegistryError.INVALID_SCHEMA.unlessOneOf(SchemaType.values(), "schema type", name);
    }
}
