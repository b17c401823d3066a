package io.tidemark.broker.text;

import io.tidemark.broker.text.JsonValue.JsonArray;
import io.tidemark.broker.text.JsonValue.JsonObject;
import io.tidemark.broker.text.JsonValue.JsonString;
import java.util.Map;

/** Writes JSON on one line. The escapes are Jackson's and must stay so, because the GUID of a stored schema is a hash of its text. */
public final class JsonWriter {
    private final StringBuilder json;

    /** @param json gets the text at its end */
    public JsonWriter(StringBuilder json) {
        this.json = json;
    }

    static String write(JsonValue value) {
        StringBuilder json = new StringBuilder();
        new JsonWriter(json).add(value);
        return json.toString();
    }

    public void add(JsonValue value) {
        String comma = "";
        switch (value) {
            case JsonObject object -> {
                json.append('{');
                for (Map.Entry<String, JsonValue> field : object.fields()) {
                    json.append(comma);
                    addString(field.getKey());
                    json.append(':');
                    add(field.getValue());
                    comma = ",";
                }
                json.append('}');
            }
            case JsonArray array -> {
                json.append('[');
                for (JsonValue element : array.elements()) {
                    json.append(comma);
                    add(element);
                    comma = ",";
                }
                json.append(']');
            }
            case JsonString string -> addString(string.text());
            default -> json.append(value);
        }
    }

    private void addString(String text) {
        json.append('"');
        int copied = 0;
        int position = 0;
        while (position < text.length()) {
            int sign = text.codePointAt(position);
            int end = position + Character.charCount(sign);
            // Half of a surrogate pair can be written as an escape, but not in UTF-8.
            if (sign < ' '
                    || sign == '"'
                    || sign == '\\'
                    || sign >= Character.MIN_SURROGATE && sign <= Character.MAX_SURROGATE) {
                json.append(text, copied, position);
                addEscaped(sign);
                copied = end;
            }
            position = end;
        }
        json.append(copied == 0 ? text : text.substring(copied)).append('"');
    }

    private void addEscaped(int sign) {
        int escape = "\"\\\b\f\n\r\t".indexOf(sign);
        if (escape >= 0) {
            json.append('\\').append("\"\\bfnrt".charAt(escape));
        } else if (sign < ' ') {
            json.append("\\u%04X".formatted(sign));
        } else {
            json.append("\\u").append(Integer.toHexString(sign));
        }
    }
}
