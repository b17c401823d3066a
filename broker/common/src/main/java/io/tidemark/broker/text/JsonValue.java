package io.tidemark.broker.text;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** An immutable JSON value. Its {@code toString} is JSON on one line. */
public sealed interface JsonValue {
    /** The types of JSON, and that of a field or element that does not exist. */
    enum Kind {
        OBJECT,
        ARRAY,
        STRING,
        NUMBER,
        BOOLEAN,
        NULL,
        MISSING
    }

    /**
     * Converts plain values, and maps, collections and arrays of them. Bytes become Base64. NaN and the infinities become strings.
     *
     * @throws IllegalArgumentException for a value of another class
     */
    static JsonValue of(@Nullable Object value) {
        if (value instanceof JsonValue json) {
            return json;
        }
        if (value instanceof Map<?, ?> map) {
            return new JsonObject(map.entrySet().stream()
                    .map(field -> Map.entry(String.valueOf(field.getKey()), of(field.getValue())))
                    .toList());
        }
        if (value instanceof Collection<?> elements) {
            return new JsonArray(elements.stream().map(JsonValue::of).toList());
        }
        if (value instanceof Object[] elements) {
            return of(Arrays.asList(elements));
        }
        if (value instanceof byte[] bytes) {
            return new JsonString(Base64.getEncoder().encodeToString(bytes));
        }
        String text = value instanceof Enum<?> constant ? constant.name() : String.valueOf(value);
        if (value == null || value instanceof Boolean || value instanceof Number) {
            return text.equals("NaN") || text.endsWith("Infinity") ? new JsonString(text) : new JsonLiteral(text);
        }
        if (value instanceof CharSequence
                || value instanceof Character
                || value instanceof Enum
                || value instanceof UUID) {
            return new JsonString(text);
        }
        throw new IllegalArgumentException("Cannot write a " + value.getClass().getName()
                + " as JSON; expected a string, a number, a boolean, bytes, or a list or map of these");
    }

    Kind kind();

    default boolean is(Kind kind) {
        return kind() == kind;
    }

    /** Returns true if the value is null or missing. */
    default boolean isAbsent() {
        return is(Kind.NULL) || is(Kind.MISSING);
    }

    default boolean has(String name) {
        return !path(name).is(Kind.MISSING);
    }

    /** Returns a field of an object, or a missing value. Of a repeated field, it returns the last. */
    default JsonValue path(String name) {
        return JsonMissing.VALUE;
    }

    /** Returns an element of an array, or a missing value. */
    default JsonValue path(int index) {
        return is(Kind.ARRAY) && index < size() ? elements().get(index) : JsonMissing.VALUE;
    }

    /** Returns the elements of an array or the values of an object; none for other values. */
    default List<JsonValue> elements() {
        return List.of();
    }

    default int size() {
        return elements().size();
    }

    /** Returns the content of a string or the text of a literal; an empty text for other values. */
    default String text() {
        return "";
    }

    default String textOr(String ifAbsent) {
        return isAbsent() ? ifAbsent : text();
    }

    /** Returns the whole part of a number, which may be in a string. */
    default int intOr(int ifNoNumber) {
        try {
            return isAbsent() ? ifNoNumber : (int) Double.parseDouble(text());
        } catch (NumberFormatException e) {
            return ifNoNumber;
        }
    }

    /** An object, with its fields in the order of the text. The order does not count for its equality. */
    final class JsonObject implements JsonValue {
        public static final JsonObject EMPTY = new JsonObject(List.of());

        private final List<Map.Entry<String, JsonValue>> fields;

        /** Is made at the first search, because most objects are only iterated. */
        private volatile @Nullable Map<String, JsonValue> index;

        public JsonObject(List<Map.Entry<String, JsonValue>> fields) {
            this.fields = fields;
        }

        /** Returns all fields, also repeated ones. */
        public List<Map.Entry<String, JsonValue>> fields() {
            return fields;
        }

        /** Returns a new map of the fields, in their order. */
        public Map<String, JsonValue> byName() {
            Map<String, JsonValue> byName = new LinkedHashMap<>();
            for (Map.Entry<String, JsonValue> field : fields) {
                byName.put(field.getKey(), field.getValue());
            }
            return byName;
        }

        private Map<String, JsonValue> index() {
            Map<String, JsonValue> known = index;
            if (known == null) {
                known = byName();
                index = known;
            }
            return known;
        }

        /** Returns a copy in which a field is replaced, or added at the end. {@link JsonValue#of} converts the value. */
        public JsonObject with(String name, @Nullable Object value) {
            Map<String, JsonValue> changed = byName();
            changed.put(name, JsonValue.of(value));
            return new JsonObject(List.copyOf(changed.entrySet()));
        }

        @Override
        public Kind kind() {
            return Kind.OBJECT;
        }

        @Override
        public JsonValue path(String name) {
            return index().getOrDefault(name, JsonMissing.VALUE);
        }

        @Override
        public List<JsonValue> elements() {
            return List.copyOf(index().values());
        }

        @Override
        public int size() {
            return index().size();
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof JsonObject object && index().equals(object.index());
        }

        @Override
        public int hashCode() {
            return index().hashCode();
        }

        @Override
        public String toString() {
            return JsonWriter.write(this);
        }
    }

    record JsonArray(List<JsonValue> elements) implements JsonValue {
        @Override
        public Kind kind() {
            return Kind.ARRAY;
        }

        @Override
        public String toString() {
            return JsonWriter.write(this);
        }
    }

    /** @param text the content, without quotes and escapes */
    record JsonString(String text) implements JsonValue {
        @Override
        public Kind kind() {
            return Kind.STRING;
        }

        @Override
        public String toString() {
            return JsonWriter.write(this);
        }
    }

    /**
     * A value of a record that a test may write in two ways. {@link JsonReader} never returns one.
     *
     * @param stored for example the milliseconds of a timestamp of Avro
     * @param meant for example the same time as text
     */
    record JsonEither(JsonValue stored, JsonValue meant) implements JsonValue {
        @Override
        public Kind kind() {
            return meant.kind();
        }

        @Override
        public String toString() {
            return meant.toString();
        }
    }

    /** A number as it is written, or {@code true}, {@code false} or {@code null}. 1.0 equals 1.00, but not 1. */
    record JsonLiteral(String text) implements JsonValue {
        @Override
        public Kind kind() {
            return text.equals("null") ? Kind.NULL : Character.isLetter(text.charAt(0)) ? Kind.BOOLEAN : Kind.NUMBER;
        }

        /** Returns true for a number with a fraction or an exponent. */
        public boolean isDecimal() {
            return is(Kind.NUMBER) && (text.contains(".") || text.contains("e") || text.contains("E"));
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof JsonLiteral literal
                    && (text.equals(literal.text) || isDecimal() && literal.isDecimal() && hasValueOf(literal));
        }

        private boolean hasValueOf(JsonLiteral decimal) {
            try {
                return hashCode() == decimal.hashCode()
                        && new BigDecimal(text).compareTo(new BigDecimal(decimal.text)) == 0;
            } catch (NumberFormatException exponentIsTooLarge) {
                return false;
            }
        }

        @Override
        public int hashCode() {
            return isDecimal() ? Double.hashCode(Math.abs(Double.parseDouble(text))) : text.hashCode();
        }

        @Override
        public String toString() {
            return text;
        }
    }

    /** Stands for a field or element that does not exist. */
    enum JsonMissing implements JsonValue {
        VALUE;

        @Override
        public Kind kind() {
            return Kind.MISSING;
        }

        @Override
        public String toString() {
            return "";
        }
    }
}
