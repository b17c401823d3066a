package io.tidemark.registry.internal.format;

import static io.tidemark.broker.text.JsonValue.Kind.BOOLEAN;
import static io.tidemark.broker.text.JsonValue.Kind.NUMBER;

import io.tidemark.broker.text.JsonValue;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Compares the keywords of JSON Schema that limit a value and contain no schema. A reader may only relax them. */
final class JsonValueRules {
    private static final List<String> UPPER_LIMITS =
            List.of("maxLength", "maximum", "exclusiveMaximum", "maxItems", "maxProperties");
    private static final List<String> LOWER_LIMITS =
            List.of("minLength", "minimum", "exclusiveMinimum", "minItems", "minProperties");
    private static final int MOST_DIGITS = 1000;

    private JsonValueRules() {}

    static boolean isNumeric(String keyword) {
        return UPPER_LIMITS.contains(keyword) || LOWER_LIMITS.contains(keyword) || keyword.equals("multipleOf");
    }

    static List<Violation> compare(JsonValue reader, JsonValue writer, String path) {
        List<Violation> found = new ArrayList<>();
        for (String keyword : Json.names(reader)) {
            String change = change(keyword, reader.path(keyword), writer.path(keyword));
            if (change != null && limits(keyword, writer.path("type").text())) {
                String name = keyword.replaceAll("[A-Z]", "_$0").toUpperCase(Locale.ROOT);
                found.add(new Violation(name + "_" + change, path + "/" + keyword));
            }
        }
        Set<JsonValue> read = constants(reader);
        Set<JsonValue> written = constants(writer);
        if (!read.isEmpty() && (written.isEmpty() || !read.containsAll(written))) {
            found.add(new Violation(
                    written.containsAll(read) ? "ENUM_ARRAY_NARROWED" : "ENUM_ARRAY_CHANGED", path + "/enum"));
        }
        return found;
    }

    /** A keyword for one type allows all values of other types. */
    private static boolean limits(String keyword, String type) {
        return switch (type) {
            case "null", "boolean" -> false;
            case "string" -> keyword.endsWith("Length") || keyword.equals("pattern");
            case "number", "integer" -> keyword.endsWith("imum") || keyword.equals("multipleOf");
            case "array" -> keyword.endsWith("Items");
            case "object" -> keyword.endsWith("Properties");
            default -> true;
        };
    }

    /** Returns how the reader has tightened a keyword, or null if it has not. */
    private static @Nullable String change(String keyword, JsonValue read, JsonValue written) {
        boolean isLimit = isNumeric(keyword) || keyword.equals("pattern") || keyword.equals("uniqueItems");
        if (!isLimit || read.equals(written) || read.equals(Json.FALSE)) {
            return null;
        }
        if (read.kind() != written.kind() || read.is(BOOLEAN)) {
            return "ADDED";
        }
        if (keyword.equals("pattern")) {
            return "CHANGED";
        }
        if (keyword.equals("multipleOf")) {
            if (divides(decimal(read), decimal(written))) {
                return null;
            }
            return divides(decimal(written), decimal(read)) ? "EXPANDED" : "CHANGED";
        }
        int order = decimal(read).compareTo(decimal(written));
        if (UPPER_LIMITS.contains(keyword)) {
            return order < 0 ? "DECREASED" : null;
        }
        return order > 0 ? "INCREASED" : null;
    }

    private static BigDecimal decimal(JsonValue value) {
        return value.is(NUMBER) ? new BigDecimal(value.text()) : BigDecimal.ZERO;
    }

    private static boolean divides(BigDecimal divisor, BigDecimal number) {
        return divisor.signum() != 0
                && Math.abs((long) divisor.scale() - number.scale()) < MOST_DIGITS
                && number.remainder(divisor).signum() == 0;
    }

    private static Set<JsonValue> constants(JsonValue schema) {
        return schema.has("const")
                ? Set.of(schema.path("const"))
                : Set.copyOf(schema.path("enum").elements());
    }
}
