package io.tidemark.json;

import io.tidemark.json.JsonValue.JsonArray;
import io.tidemark.json.JsonValue.JsonEither;
import io.tidemark.json.JsonValue.JsonLiteral;
import io.tidemark.json.JsonValue.JsonObject;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether JSON has the expected content. The order of fields never counts, and numbers are compared by their
 * exact values, so that {@code 1} matches {@code 1.0}. Arrays must have the same length.
 *
 * @param ignoresExtraFields true if an actual object, at any depth, may have fields that the expected one lacks
 */
public record JsonMatching(boolean ignoresExtraFields, boolean ignoresArrayOrder) {
    public boolean matches(JsonValue expected, JsonValue actual) {
        if (actual instanceof JsonEither either) {
            return matches(expected, either.meant()) || matches(expected, either.stored());
        }
        if (expected instanceof JsonObject wanted && actual instanceof JsonObject found) {
            return (ignoresExtraFields
                            || wanted.fields().size() == found.fields().size())
                    && wanted.fields().stream().allMatch(field -> {
                        JsonValue value = fieldOf(found, field.getKey());
                        return value != null && matches(field.getValue(), value);
                    });
        }
        if (expected instanceof JsonArray wanted && actual instanceof JsonArray found) {
            return matches(wanted.elements(), found.elements());
        }
        if (expected instanceof JsonLiteral wanted && actual instanceof JsonLiteral found) {
            return wanted.equals(found) || isSameNumber(wanted.text(), found.text());
        }
        return expected.equals(actual);
    }

    private boolean matches(List<JsonValue> expected, List<JsonValue> actual) {
        if (expected.size() != actual.size()) {
            return false;
        }
        return ignoresArrayOrder
                ? Pairing.of(expected, actual, this::matches).isComplete()
                : IntStream.range(0, expected.size())
                        .allMatch(index -> matches(expected.get(index), actual.get(index)));
    }

    private static boolean isSameNumber(String one, String other) {
        try {
            return !Character.isLetter(one.charAt(0))
                    && !Character.isLetter(other.charAt(0))
                    && new BigDecimal(one).compareTo(new BigDecimal(other)) == 0;
        } catch (NumberFormatException e) {
            // The exponent does not fit in an int. Such a number only matches its own text.
            return false;
        }
    }

    static @Nullable JsonValue fieldOf(JsonObject object, String name) {
        for (Map.Entry<String, JsonValue> field : object.fields()) {
            if (field.getKey().equals(name)) {
                return field.getValue();
            }
        }
        return null;
    }
}
