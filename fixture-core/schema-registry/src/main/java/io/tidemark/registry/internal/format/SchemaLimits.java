package io.tidemark.registry.internal.format;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.tidemark.registry.schema.RegistryError;
import java.io.IOException;
import java.util.Set;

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

    /** Below the limit of Jackson, whose message names no remedy. */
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
     * Checks JSON before a tree is built of it. Errors of syntax are left to the parser of that tree.
     *
     * @param nameFields the members whose values are names
     */
    public static void requireJson(String text, Set<String> nameFields) {
        try (JsonParser parser =
                new JsonFactory().enable(JsonParser.Feature.ALLOW_COMMENTS).createParser(text)) {
            int tokenCount = 0;
            int depth = 0;
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                require(++tokenCount, MAX_TOKENS, "tokens");
                depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
                require(depth, MAX_JSON_DEPTH, "levels of nesting");
                if (token == JsonToken.VALUE_STRING && nameFields.contains(String.valueOf(parser.currentName()))) {
                    require(parser.getTextLength(), MAX_NAME_CHARS, "characters in a name");
                }
            }
        } catch (IOException invalid) {
            // The parser of the tree stops at the same place.
        }
    }
}
