package io.tidemark.internal.support.json;

import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonLiteral;
import io.tidemark.broker.text.JsonValue.JsonString;
import java.util.List;

/**
 * Says when JSON has the expected content. The order of fields never counts, and numbers are compared by their
 * exact values, so that {@code 1} matches {@code 1.0}. Arrays must have the same length.
 *
 * @param ignoresExtraFields true if an actual object, at any depth, may have fields that the expected one lacks
 */
public record JsonMatching(boolean ignoresExtraFields, boolean ignoresArrayOrder) {
    public boolean matches(JsonValue expected, JsonValue actual) {
        if (actual instanceof JsonString || actual instanceof JsonLiteral) {
            return JsonIndex.keyOf(expected).equals(JsonIndex.keyOf(actual));
        }
        return new JsonIndex(List.of(expected), this).hasMatchFor(actual);
    }
}
