package io.tidemark.registry.internal.format;

import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonWriter;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The JSON of one decoded key or value. It is limited, because a few bytes of data can stand for very many values. */
final class DecodedText {
    private static final int MAX_CHARS = 16 * 1024 * 1024;

    private final StringBuilder text = new StringBuilder(128);
    private final JsonWriter writer = new JsonWriter(text);
    private int asideChars;

    /** Appends JSON. */
    DecodedText add(String json) throws IOException {
        requireRoomFor(json.length());
        text.append(json);
        return this;
    }

    private void requireRoomFor(int chars) throws IOException {
        if (text.length() + asideChars + chars > MAX_CHARS) {
            throw new IOException("its JSON would have more than " + MAX_CHARS + " characters");
        }
    }

    /** Appends a number, boolean or string, or bytes in Base64. */
    DecodedText value(@Nullable Object value) throws IOException {
        if (value instanceof Long number) {
            text.append(number.longValue());
        } else {
            writer.add(value instanceof String string ? new JsonValue.JsonString(string) : JsonValue.of(value));
        }
        requireRoomFor(0);
        return this;
    }

    /** Appends a comma unless an object or array has just begun. */
    DecodedText next() throws IOException {
        char last = text.charAt(text.length() - 1);
        return add(last == '{' || last == '[' ? "" : ",");
    }

    DecodedText member(String name) throws IOException {
        return next().value(name).add(":");
    }

    int length() {
        return text.length();
    }

    /** Removes the text from a position, which still counts for the limit until it is put back. */
    String takeAside(int start) {
        String end = text.substring(start);
        text.setLength(start);
        asideChars += end.length();
        return end;
    }

    void putBack(String json) throws IOException {
        asideChars -= json.length();
        add(json);
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
