package io.tidemark.registry.format;

import io.tidemark.registry.schema.RegistryError;
import io.tidemark.registry.schema.SchemaType;
import java.util.List;
import java.util.Map;

/** Calls the code of each format, and turns its failures into errors of the registry. */
public final class Formats {
    private Formats() {}

    /** @param references the referenced schemas by name, all of the same type */
    public static ParsedSchema parse(SchemaType type, String text, Map<String, ParsedSchema> references) {
        try {
            return switch (type) {
                case AVRO -> AvroSchema.parse(text, references.values());
                case JSON -> new JsonSchema(text, references);
                case PROTOBUF -> ProtobufSchema.parse(text, references);
            };
        } catch (LinkageError e) {
            throw RegistryError.INVALID_SCHEMA.exception(
                    "The schema registry cannot read " + type + " schemas. Add " + libraries(type)
                            + " to the class path of the test. Missing",
                    e);
        } catch (RuntimeException | StackOverflowError e) {
            throw RegistryError.INVALID_SCHEMA.exception("Invalid " + type + " schema", e);
        }
    }

    /** Returns the reasons why a schema cannot read the data of another one. */
    public static List<Violation> violations(ParsedSchema reader, ParsedSchema writer) {
        if (reader.getClass() != writer.getClass()) {
            return List.of(new Violation("SCHEMA_TYPE_CHANGED", "schemaType"));
        }
        try {
            return reader.violationsReading(writer);
        } catch (StackOverflowError e) {
            throw RegistryError.INVALID_SCHEMA.exception("The schemas are nested too deeply to compare them", e);
        }
    }

    private static String libraries(SchemaType type) {
        return switch (type) {
            case AVRO -> "org.apache.avro:avro";
            case JSON -> "com.fasterxml.jackson.core:jackson-databind";
            case PROTOBUF -> "com.google.protobuf:protobuf-java and com.squareup.wire:wire-schema-jvm";
        };
    }
}
