package io.tidemark.internal.content.secrets;

import io.tidemark.broker.text.JsonReader;
import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonArray;
import io.tidemark.broker.text.JsonValue.JsonObject;
import io.tidemark.broker.text.JsonValue.JsonString;
import java.text.ParseException;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;

/** Visits and replaces the members of JSON whose values are strings, at any depth. A text that is not JSON has none. */
public final class JsonStrings {
    private JsonStrings() {}

    /** Like the REST API of Connect, it ignores what follows the first value. */
    public static void forEach(String json, BiConsumer<String, String> take) {
        try {
            replace(JsonReader.readFirst(json), (name, value) -> {
                take.accept(name, value);
                return value;
            });
        } catch (ParseException e) {
            // Connect takes no config from it either.
        }
    }

    /**
     * Returns the same text if no member changes.
     *
     * @param change gets the name and the value, and returns the new value
     */
    static String replace(String json, BinaryOperator<String> change) {
        try {
            JsonValue value = JsonReader.readLeniently(json);
            // The texts are compared, because objects are equal even if the first of a repeated field differs.
            String changed = replace(value, change).toString();
            return changed.equals(value.toString()) ? json : changed;
        } catch (ParseException e) {
            return json;
        }
    }

    private static JsonValue replace(JsonValue value, BinaryOperator<String> change) {
        if (value instanceof JsonObject object) {
            return new JsonObject(object.fields().stream()
                    .map(field -> Map.entry(
                            field.getKey(),
                            field.getValue() instanceof JsonString string
                                    ? new JsonString(change.apply(field.getKey(), string.text()))
                                    : replace(field.getValue(), change)))
                    .toList());
        }
        return value instanceof JsonArray array
                ? new JsonArray(array.elements().stream()
                        .map(element -> replace(element, change))
                        .toList())
                : value;
    }
}
