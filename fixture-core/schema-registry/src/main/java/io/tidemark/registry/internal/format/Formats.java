package io.tidemark.registry.internal.format;

import io.tidemark.registry.schema.RegistryError;
import io.tidemark.registry.schema.RegistryException;
import io.tidemark.registry.schema.SchemaType;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Calls the code of each format, and turns its failures into errors of the registry. */
public final class Formats {
    private Formats() {}

    /**
     * Parses a schema that a client has sent.
     *
     * @param references the referenced schemas by name, all of the same type
     */
    public static ParsedSchema parse(SchemaType type, String text, Map<String, ParsedSchema> references) {
        return call(type, () -> parse(type, text, references, true));
    }

    /** Parses a registered schema, to which no limits apply. */
    public static ParsedSchema parseStored(SchemaType type, String text, Map<String, ParsedSchema> references) {
        return call(type, () -> parse(type, text, references, false));
    }

    private static ParsedSchema parse(
            SchemaType type, String text, Map<String, ParsedSchema> references, boolean isLimited) {
        if (isLimited && type != SchemaType.PROTOBUF) {
            SchemaLimits.requireJson(text, type == SchemaType.AVRO ? Set.of("name", "namespace") : Set.of("$id"));
        }
        return switch (type) {
            case AVRO -> AvroSchema.parse(text, references.values());
            case JSON -> new JsonSchema(text, references, isLimited);
            case PROTOBUF -> ProtobufSchema.parse(text, references, isLimited);
        };
    }

    /** Refuses a schema with a default that does not fit its field. */
    public static ParsedSchema withValidDefaults(SchemaType type, ParsedSchema schema) {
        return call(type, () -> {
            schema.requireValidDefaults();
            return schema;
        });
    }

    /** Returns the text of a schema with the inline tags of another one added. */
    public static String withTags(SchemaType type, ParsedSchema schema, ParsedSchema previous) {
        return schema.getClass() == previous.getClass()
                ? call(type, () -> schema.withTagsOf(previous))
                : schema.canonical();
    }

    /** Returns what a schema from the first format of the registry's topic has meant. */
    public static String repair(SchemaType type, String stored) {
        return type == SchemaType.PROTOBUF ? ProtobufRepair.repair(stored) : stored;
    }

    private static <T> T call(SchemaType type, Supplier<T> code) {
        try {
            return code.get();
        } catch (LinkageError e) {
            throw RegistryError.INVALID_SCHEMA.exception(
                    "The schema registry cannot read " + type + " schemas. Add " + libraries(type)
                            + " to the class path of the test. Missing",
                    e);
        } catch (RegistryException e) {
            throw e;
        } catch (RuntimeException e) {
            throw RegistryError.INVALID_SCHEMA.exception("Invalid " + type + " schema", e);
        } catch (StackOverflowError e) {
            throw RegistryError.INVALID_SCHEMA.exception(
                    "The " + type + " schema is nested too deeply for the stack of a thread", e);
        }
    }

    /** Returns the reasons why a schema cannot read the data of another one. */
    public static List<Violation> violations(ParsedSchema reader, ParsedSchema writer) {
        if (reader.getClass() != writer.getClass()) {
            return List.of(new Violation("SCHEMA_TYPE_CHANGED", "schemaType"));
        }
        try {
            return reader.violationsReading(writer).stream()
                    .limit(Violation.MAX_REPORTED)
                    .toList();
        } catch (StackOverflowError e) {
            throw RegistryError.INVALID_SCHEMA.exception("The schemas are nested too deeply to compare them", e);
        }
    }

    private static String libraries(SchemaType type) {
        // JSON Schema needs no library.
        return type == SchemaType.AVRO
                ? "org.apache.avro:avro"
                : "com.google.protobuf:protobuf-java and com.squareup.wire:wire-schema-jvm";
    }
}
