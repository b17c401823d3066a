package io.tidemark.registry.internal.format;

import io.tidemark.broker.text.JsonReader;
import io.tidemark.broker.text.JsonReader.Leniency;
import io.tidemark.broker.text.JsonValue;
import io.tidemark.registry.schema.RegistryError;
import java.text.ParseException;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

/**
 * The limits that keep the time and memory for one schema small. They apply to what clients send, and never to a stored
 * schema.
 */
public final class SchemaLimits {
    /** Of the body of a request, and of a schema from any other source. */
    public static final int MAX_BYTES = 4 * 1024 * 1024;

    public static final int MAX_REFERENCES = 1000;

    /** Of references whose schemas have references. */
    public static final int MAX_REFERENCE_DEPTH = 100;

    static final int MAX_TOKENS = 500_000;

    /** Below the limit of Avro's parser, whose message names no remedy. */
    static final int MAX_JSON_DEPTH = 900;

    static final int MAX_PROTOBUF_DEPTH = 100;
    static final int MAX_PROTOBUF_DECLARATIONS = 25_000;
    static final int MAX_DESCRIPTOR_BYTES = 1024 * 1024;

    /** Wire's time grows with the square of these two. */
    static final int MAX_TOP_LEVEL_TYPES = 5000;

    static final int MAX_ONEOF_FIELDS = 2000;

    /** A parser copies a name into the full names of all types below it. */
    static final int MAX_NAME_CHARS = 1000;

    private SchemaLimits() {}

    /** @param what the unit of both numbers, for example {@code tokens} */
    public static void require(long count, int max, String what) {
        if (count > max) {
            throw RegistryError.TOO_LARGE.exception("The schema registry accepts at most " + max + " " + what
                    + "; simplify the schema, or split it with references");
        }
    }

    /**
     * Checks JSON before a parser without limits reads it. Errors of syntax are left to that parser.
     *
     * @param nameFields the members whose values are names
     */
    public static void requireJson(String text, Set<String> nameFields) {
        AtomicInteger tokenCount = new AtomicInteger();
        IntConsumer onToken = depth -> {
            require(tokenCount.incrementAndGet(), MAX_TOKENS, "tokens");
            require(depth, MAX_JSON_DEPTH, "levels of nesting");
        };
        try {
            requireNames(JsonReader.read(text, Json.MAX_DEPTH, onToken, Leniency.values()), nameFields);
        } catch (ParseException invalid) {
            // No parser accepts more, so the next one stops at the same place.
        }
    }

    private static void requireNames(JsonValue value, Set<String> nameFields) {
        for (String field : nameFields) {
            require(value.path(field).text().length(), MAX_NAME_CHARS, "characters in a name");
        }
        for (JsonValue element : value.elements()) {
            requireNames(element, nameFields);
        }
    }
}
