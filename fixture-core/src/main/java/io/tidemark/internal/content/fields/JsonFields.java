package io.tidemark.internal.content.fields;

import io.tidemark.broker.text.JsonReader;
import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonArray;
import io.tidemark.broker.text.JsonValue.JsonObject;
import io.tidemark.broker.text.JsonValue.JsonString;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads JSON as paths with their values. Numbers keep their text. */
final class JsonFields {
    private static final int MOST_LEVELS = 32;
    private static final int LONGEST_PATH = 400;

    private final List<Map.Entry<String, String>> fields = new ArrayList<>();

    private JsonFields() {}

    /** Returns nothing if the text is not JSON, or exceeds a bound. */
    static Optional<List<Map.Entry<String, String>>> of(String prefix, String text) {
        JsonFields json = new JsonFields();
        try {
            json.add(prefix, JsonReader.readLeniently(text), 0);
            return Optional.of(json.fields);
        } catch (ParseException e) {
            return Optional.empty();
        }
    }

    private void add(String path, JsonValue value, int level) throws ParseException {
        if (level > MOST_LEVELS || fields.size() >= Fields.MOST_VALUES) {
            throw new ParseException("Not JSON within the bounds", 0);
        }
        if (value instanceof JsonObject object && !object.fields().isEmpty()) {
            for (Map.Entry<String, JsonValue> field : object.fields()) {
                add(ValueText.cut(path + "." + field.getKey(), LONGEST_PATH), field.getValue(), level + 1);
            }
        } else if (value instanceof JsonArray array && !array.elements().isEmpty()) {
            String ofElements = path + "[]";
            for (JsonValue element : array.elements()) {
                add(ofElements, element, level + 1);
            }
        } else {
            fields.add(Map.entry(path, value instanceof JsonString string ? string.text() : value.toString()));
        }
    }
}
