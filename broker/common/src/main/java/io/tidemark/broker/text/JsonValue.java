package io.tidemark.broker.text;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A JSON value. Its {@code toString} is JSON on one line. */
public sealed interface JsonValue {
    /** An object, with its fields in the order of the text. */
    record JsonObject(List<Map.Entry<String, JsonValue>> fields) implements JsonValue {
        /** Returns a new map of the fields, in their order. */
        public Map<String, JsonValue> byName() {
            Map<String, JsonValue> byName = new LinkedHashMap<>();
            fields.forEach(field -> byName.put(field.getKey(), field.getValue()));
            return byName;
        }

        @Override
        public String toString() {
            return fields.stream()
                    .map(field -> new JsonString(field.getKey()) + ":" + field.getValue())
                    .collect(Collectors.joining(",", "{", "}"));
        }
    }

    record JsonArray(List<JsonValue> elements) implements JsonValue {
        @Override
        public String toString() {
            return elements.stream().map(JsonValue::toString).collect(Collectors.joining(",", "[", "]"));
        }
    }

    /** @param text the content, without quotes and escapes */
    record JsonString(String text) implements JsonValue {
        @Override
        public String toString() {
            StringBuilder quoted = new StringBuilder("\"");
            for (int index = 0; index < text.length(); index++) {
                char sign = text.charAt(index);
                if (sign < ' ') {
                    quoted.append("\\u%04x".formatted((int) sign));
                } else {
                    quoted.append(sign == '"' || sign == '\\' ? "\\" : "").append(sign);
                }
            }
            return quoted.append('"').toString();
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
        public String toString() {
            return meant.toString();
        }
    }

    /** A number as it is written, or {@code true}, {@code false} or {@code null}. */
    record JsonLiteral(String text) implements JsonValue {
        @Override
        public String toString() {
            return text;
        }
    }
}
