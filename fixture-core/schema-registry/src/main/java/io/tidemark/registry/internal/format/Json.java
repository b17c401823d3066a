package io.tidemark.registry.internal.format;

import static io.tidemark.broker.text.JsonValue.Kind.ARRAY;
import static io.tidemark.broker.text.JsonValue.Kind.MISSING;
import static io.tidemark.broker.text.JsonValue.Kind.NUMBER;
import static io.tidemark.broker.text.JsonValue.Kind.OBJECT;

import io.tidemark.broker.text.JsonReader;
import io.tidemark.broker.text.JsonReader.Leniency;
import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonArray;
import io.tidemark.broker.text.JsonValue.JsonLiteral;
import io.tidemark.broker.text.JsonValue.JsonMissing;
import io.tidemark.broker.text.JsonValue.JsonObject;
import java.math.BigDecimal;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Reads JSON into the form in which the registry stores it, and finds and selects its parts. */
public final class Json {
    public static final JsonValue FALSE = JsonValue.of(false);

    /** A stored schema may have this many levels, which is more than a client may send. */
    static final int MAX_DEPTH = 1000;

    /** The time to convert a number grows with the square of its length. */
    private static final int MAX_NUMBER_CHARS = 1000;

    private static final Pattern LONE_SURROGATE = Pattern.compile("\\p{Cs}");

    private Json() {}

    /**
     * Reads JSON as Confluent's registry does: the last of a repeated field counts, and numbers get the spelling of {@link
     * BigDecimal}. An empty text is a missing value.
     *
     * @throws IllegalArgumentException if the text is not JSON
     */
    public static JsonValue parse(String text) {
        return text.isBlank() ? JsonMissing.VALUE : canonical(parseAsWritten(text));
    }

    static JsonValue parseAsWritten(String text) {
        try {
            return JsonReader.read(text, MAX_DEPTH, depth -> {}, Leniency.REPEATED_FIELDS);
        } catch (ParseException e) {
            long line = 1
                    + text.chars()
                            .limit(e.getErrorOffset())
                            .filter(sign -> sign == '\n')
                            .count();
            throw new IllegalArgumentException("invalid JSON in line " + line + ": " + e.getMessage(), e);
        }
    }

    private static JsonValue canonical(JsonValue value) {
        if (!value.is(NUMBER)) {
            return withElements(value, Json::canonical);
        }
        if (value.text().chars().filter(Character::isDigit).count() > MAX_NUMBER_CHARS) {
            throw new IllegalArgumentException("invalid JSON: a number has more than " + MAX_NUMBER_CHARS + " digits");
        }
        return new JsonLiteral(new BigDecimal(value.text()).toString());
    }

    /** Returns a copy with each element of an array or value of an object changed. Streams would need too much stack. */
    static JsonValue withElements(JsonValue value, UnaryOperator<JsonValue> change) {
        if (value instanceof JsonObject object) {
            List<Map.Entry<String, JsonValue>> fields = new ArrayList<>(object.size());
            for (String name : object.byName().keySet()) {
                fields.add(Map.entry(name, change.apply(object.path(name))));
            }
            return new JsonObject(fields);
        }
        if (value instanceof JsonArray array) {
            List<JsonValue> elements = new ArrayList<>(array.elements());
            elements.replaceAll(change);
            return new JsonArray(elements);
        }
        return value;
    }

    /** Escapes each half of a surrogate pair that stands alone, because UTF-8 cannot encode it. */
    static String escapeLoneSurrogates(String json) {
        return LONE_SURROGATE
                .matcher(json)
                .replaceAll(found -> "\\\\u" + Integer.toHexString(found.group().charAt(0)));
    }

    public static boolean isScalar(JsonValue value) {
        return !value.is(OBJECT) && !value.is(ARRAY) && !value.is(MISSING);
    }

    /** Returns the names of the members of an object; none for other values. */
    public static Set<String> names(JsonValue value) {
        return value instanceof JsonObject object
                ? new TreeSet<>(object.byName().keySet())
                : new TreeSet<>();
    }

    /** Returns an object with the members whose names are kept. */
    public static JsonObject only(JsonValue value, Predicate<String> isKept) {
        return value instanceof JsonObject object
                ? new JsonObject(object.fields().stream()
                        .filter(field -> isKept.test(field.getKey()))
                        .toList())
                : JsonObject.EMPTY;
    }

    /** Returns the value at a JSON pointer (RFC 6901), or a missing value. */
    public static JsonValue at(JsonValue root, String pointer) {
        JsonValue value = root;
        String[] steps = pointer.split("/", -1);
        for (int step = 1; step < steps.length; step++) {
            value = value.is(ARRAY) && steps[step].matches("0|[1-9]\\d{0,8}")
                    ? value.path(Integer.parseInt(steps[step]))
                    : value.path(steps[step].replace("~1", "/").replace("~0", "~"));
        }
        return value;
    }
}
