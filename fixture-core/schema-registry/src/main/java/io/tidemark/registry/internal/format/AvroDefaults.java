package io.tidemark.registry.internal.format;

import static io.tidemark.broker.text.JsonValue.Kind.ARRAY;
import static io.tidemark.broker.text.JsonValue.Kind.BOOLEAN;
import static io.tidemark.broker.text.JsonValue.Kind.MISSING;
import static io.tidemark.broker.text.JsonValue.Kind.NULL;
import static io.tidemark.broker.text.JsonValue.Kind.NUMBER;
import static io.tidemark.broker.text.JsonValue.Kind.OBJECT;
import static io.tidemark.broker.text.JsonValue.Kind.STRING;

import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonLiteral;
import java.math.BigInteger;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Checks the defaults of fields by the rules of Avro 1.12. Avro's own check follows every path to a shared record, and
 * there may be billions of paths.
 */
final class AvroDefaults {
    private final Set<Schema> visited = Collections.newSetFromMap(new IdentityHashMap<>());

    /** By value and record. A default that needs itself does not fit. */
    private final Map<JsonValue, Map<Schema, Boolean>> fitsRecord = new IdentityHashMap<>();

    /** By full name of the record and name of the field. */
    private final Map<List<String>, JsonValue> defaults = new HashMap<>();

    private int steps;

    private AvroDefaults() {}

    static void require(Schema schema) {
        AvroDefaults check = new AvroDefaults();
        check.collect(schema, Json.parseAsWritten(schema.toString()));
        check.visit(schema);
    }

    /** Reads the defaults from text: Avro keeps them as nodes of Jackson, which its API does not return. */
    private void collect(Schema schema, JsonValue definition) {
        if (definition.is(STRING)) {
            return;
        }
        switch (schema.getType()) {
            case ARRAY -> collect(schema.getElementType(), definition.path("items"));
            case MAP -> collect(schema.getValueType(), definition.path("values"));
            case UNION -> {
                for (int i = 0; i < definition.size(); i++) {
                    collect(schema.getTypes().get(i), definition.path(i));
                }
            }
            case RECORD ->
                schema.getFields()
                        .forEach(field ->
                                collect(schema, field, definition.path("fields").path(field.pos())));
            default -> {}
        }
    }

    private void collect(Schema record, Schema.Field field, JsonValue definition) {
        JsonValue value = definition.path("default");
        if (!value.is(MISSING)) {
            Schema.Type type = field.schema().getType();
            // Avro writes NaN and the infinities as text.
            boolean isNumber = value.is(STRING) && (type == Schema.Type.FLOAT || type == Schema.Type.DOUBLE);
            defaults.put(List.of(record.getFullName(), field.name()), isNumber ? JsonValue.of(0.0) : value);
        }
        collect(field.schema(), definition.path("type"));
    }

    private @Nullable JsonValue defaultOf(Schema record, Schema.Field field) {
        return defaults.get(List.of(record.getFullName(), field.name()));
    }

    private void visit(Schema schema) {
        if (!visited.add(schema)) {
            return;
        }
        switch (schema.getType()) {
            case ARRAY -> visit(schema.getElementType());
            case MAP -> visit(schema.getValueType());
            case UNION -> schema.getTypes().forEach(this::visit);
            case RECORD -> schema.getFields().forEach(field -> visit(schema, field));
            default -> {}
        }
    }

    private void visit(Schema record, Schema.Field field) {
        JsonValue value = defaultOf(record, field);
        if (value != null && !fits(field.schema(), value)) {
            String type = field.schema().getFullName();
            throw new IllegalArgumentException("field [" + field.name() + "] of record [" + record.getFullName()
                    + "] has the default [" + value + "], which is no value of its type [" + type + "]; "
                    + (value.is(NULL) ? "make the type a union with \"null\"" : "correct or remove the default"));
        }
        visit(field.schema());
    }

    private boolean fits(Schema schema, @Nullable JsonValue value) {
        SchemaLimits.require(++steps, SchemaLimits.MAX_TOKENS, "operations to check the defaults of a schema");
        if (value == null) {
            return false;
        }
        return switch (schema.getType()) {
            case NULL -> value.is(NULL);
            case BOOLEAN -> value.is(BOOLEAN);
            case INT -> isWhole(value, Integer.SIZE);
            case LONG -> isWhole(value, Long.SIZE);
            case FLOAT, DOUBLE -> value.is(NUMBER);
            case STRING, BYTES, ENUM, FIXED -> value.is(STRING);
            case ARRAY -> value.is(ARRAY) && allFit(schema.getElementType(), value);
            case MAP -> value.is(OBJECT) && allFit(schema.getValueType(), value);
            case UNION -> schema.getTypes().stream().anyMatch(branch -> fits(branch, value));
            case RECORD -> value.is(OBJECT) && fitsRecord(schema, value);
        };
    }

    private static boolean isWhole(JsonValue value, int bits) {
        return value instanceof JsonLiteral number
                && number.is(NUMBER)
                && !number.isDecimal()
                && new BigInteger(number.text()).bitLength() < bits;
    }

    private boolean allFit(Schema schema, JsonValue values) {
        return values.elements().stream().allMatch(value -> fits(schema, value));
    }

    private boolean fitsRecord(Schema record, JsonValue value) {
        Map<Schema, Boolean> byRecord = fitsRecord.computeIfAbsent(value, unknown -> new IdentityHashMap<>(2));
        Boolean fits = byRecord.putIfAbsent(record, false);
        if (fits == null) {
            fits = record.getFields().stream()
                    .allMatch(field -> fits(
                            field.schema(),
                            value.has(field.name()) ? value.path(field.name()) : defaultOf(record, field)));
            byRecord.put(record, fits);
        }
        return fits;
    }
}
