package io.tidemark.broker.text;

import io.tidemark.broker.text.JsonValue.JsonArray;
import io.tidemark.broker.text.JsonValue.JsonLiteral;
import io.tidemark.broker.text.JsonValue.JsonObject;
import io.tidemark.broker.text.JsonValue.JsonString;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the text of one JSON value. The message of a {@link ParseException} says what is wrong, and where. */
public final class JsonReader {
    /** The limit protects the stack. */
    private static final int MAX_DEPTH = 200;

    /** Up to this number of fields, comparing the names is faster than a set of them. */
    private static final int MAX_COMPARED_NAMES = 12;

    private static final Pattern COMMENT = Pattern.compile("//[^\\r\\n]*+|/\\*.*?\\*/", Pattern.DOTALL);

    /** What a reader can accept beyond RFC 8259. */
    public enum Leniency {
        /** The RFC allows them, but readers disagree on the value of such a field. */
        REPEATED_FIELDS,
        /** Numbers with leading zeros, and control characters in strings. */
        LOOSE_VALUES,
        /** Comments as in Java. */
        COMMENTS,
        /** Any text after the value. */
        TRAILING_TEXT
    }

    private final String text;
    private final List<Leniency> accepted;
    private final int maxDepth;
    private final IntConsumer onToken;
    private int position;

    private JsonReader(String text, List<Leniency> accepted, int maxDepth, IntConsumer onToken) {
        this.text = text;
        this.accepted = accepted;
        this.maxDepth = maxDepth;
        this.onToken = onToken;
    }

    /** Reads JSON as RFC 8259 defines it, without repeated fields. */
    public static JsonValue read(String text, Leniency... accepted) throws ParseException {
        return read(text, MAX_DEPTH, depth -> {}, accepted);
    }

    /**
     * Reads JSON within the limits of the caller.
     *
     * @param onToken gets the number of open objects and arrays at each name, scalar and bracket, and may throw
     */
    public static JsonValue read(String text, int maxDepth, IntConsumer onToken, Leniency... accepted)
            throws ParseException {
        return new JsonReader(text, List.of(accepted), maxDepth, onToken).whole();
    }

    /** Also accepts repeated fields, numbers with leading zeros, and control characters in strings. */
    public static JsonValue readLeniently(String text) throws ParseException {
        return read(text, Leniency.REPEATED_FIELDS, Leniency.LOOSE_VALUES);
    }

    /** Reads leniently. Returns nothing for a text that is not JSON. */
    public static Optional<JsonValue> readIfJson(String text) {
        try {
            return Optional.of(readLeniently(text));
        } catch (ParseException e) {
            return Optional.empty();
        }
    }

    /** Reads leniently, and ignores what follows the value. */
    public static JsonValue readFirst(String text) throws ParseException {
        return read(text, Leniency.REPEATED_FIELDS, Leniency.LOOSE_VALUES, Leniency.TRAILING_TEXT);
    }

    private JsonValue whole() throws ParseException {
        JsonValue value = value(0);
        skipSpace();
        expect(position == text.length() || accepted.contains(Leniency.TRAILING_TEXT), "the end of the text");
        return value;
    }

    private JsonValue value(int depth) throws ParseException {
        if (depth > maxDepth) {
            throw malformed("at most " + maxDepth + " levels");
        }
        boolean isObject = takes('{');
        if (isObject || takes('[')) {
            onToken.accept(depth + 1);
            JsonValue container = isObject ? restOfObject(depth) : restOfArray(depth);
            onToken.accept(depth);
            return container;
        }
        onToken.accept(depth);
        return takes('"') ? new JsonString(restOfString()) : literal();
    }

    private JsonObject restOfObject(int depth) throws ParseException {
        List<Map.Entry<String, JsonValue>> fields = new ArrayList<>();
        Set<String> names = new HashSet<>();
        boolean mayRepeat = accepted.contains(Leniency.REPEATED_FIELDS);
        if (!takes('}')) {
            do {
                expect(takes('"'), "the name of a field in double quotes");
                String name = restOfString();
                onToken.accept(depth + 1);
                if (!mayRepeat && isRepeated(name, fields, names)) {
                    throw new ParseException("the field " + new JsonString(name) + " occurs twice", position);
                }
                expect(takes(':'), "a colon");
                fields.add(Map.entry(name, value(depth + 1)));
            } while (takes(','));
            expect(takes('}'), "a comma or }");
        }
        return new JsonObject(List.copyOf(fields));
    }

    /** @param names takes the names of the later fields of a large object */
    private static boolean isRepeated(String name, List<Map.Entry<String, JsonValue>> fields, Set<String> names) {
        for (int index = 0; index < Math.min(fields.size(), MAX_COMPARED_NAMES); index++) {
            if (fields.get(index).getKey().equals(name)) {
                return true;
            }
        }
        return fields.size() >= MAX_COMPARED_NAMES && !names.add(name);
    }

    private JsonArray restOfArray(int depth) throws ParseException {
        List<JsonValue> elements = new ArrayList<>();
        if (!takes(']')) {
            do {
                elements.add(value(depth + 1));
            } while (takes(','));
            expect(takes(']'), "a comma or ]");
        }
        return new JsonArray(List.copyOf(elements));
    }

    private JsonLiteral literal() throws ParseException {
        int digits = isAt(position, '-') ? position + 1 : position;
        int end = endOfDigits(digits);
        if (end == digits) {
            String word = isAt(position, 't') ? "true" : isAt(position, 'f') ? "false" : "null";
            expect(text.startsWith(word, position), "a value");
            position += word.length();
            return new JsonLiteral(word);
        }
        expect(
                end == digits + 1 || !isAt(digits, '0') || accepted.contains(Leniency.LOOSE_VALUES),
                "a number without a leading zero");
        if (isAt(end, '.')) {
            end = extended(end, end + 1);
        }
        if (isAt(end, 'e') || isAt(end, 'E')) {
            end = extended(end, isAt(end + 1, '+') || isAt(end + 1, '-') ? end + 2 : end + 1);
        }
        JsonLiteral number = new JsonLiteral(text.substring(position, end));
        position = end;
        return number;
    }

    /** Returns the end of a number's fraction or exponent, or the former end if that part has no digit. */
    private int extended(int end, int digits) {
        int further = endOfDigits(digits);
        return further == digits ? end : further;
    }

    private int endOfDigits(int start) {
        int end = start;
        while (end < text.length() && text.charAt(end) >= '0' && text.charAt(end) <= '9') {
            end++;
        }
        return end;
    }

    private boolean isAt(int index, char sign) {
        return index < text.length() && text.charAt(index) == sign;
    }

    private String restOfString() throws ParseException {
        int start = position;
        position = endOfPlainText(start);
        if (isAt(position, '"')) {
            return text.substring(start, position++);
        }
        StringBuilder value = new StringBuilder().append(text, start, position);
        for (char sign = next(); sign != '"'; sign = next()) {
            expect(
                    sign >= ' ' || accepted.contains(Leniency.LOOSE_VALUES),
                    "an escape in place of the control character");
            value.append(sign == '\\' ? escaped() : sign);
        }
        return value.toString();
    }

    /** Returns the index of the next quote, escape or control character. */
    private int endOfPlainText(int start) {
        for (int index = start; index < text.length(); index++) {
            char sign = text.charAt(index);
            if (sign == '"' || sign == '\\' || sign < ' ') {
                return index;
            }
        }
        return text.length();
    }

    private char escaped() throws ParseException {
        char sign = next();
        if (sign != 'u') {
            int index = "\"\\/bfnrt".indexOf(sign);
            expect(index >= 0, "a valid escape");
            return "\"\\/\b\f\n\r\t".charAt(index);
        }
        int unit = 0;
        for (int digits = 0; digits < 4; digits++) {
            char digit = next();
            expect(HexFormat.isHexDigit(digit), "four hexadecimal digits");
            unit = 16 * unit + HexFormat.fromHexDigit(digit);
        }
        return (char) unit;
    }

    private char next() throws ParseException {
        expect(position < text.length(), "a closing quote");
        return text.charAt(position++);
    }

    private boolean takes(char sign) {
        skipSpace();
        boolean isNext = isAt(position, sign);
        position += isNext ? 1 : 0;
        return isNext;
    }

    private void skipSpace() {
        do {
            while (position < text.length()
                    && text.charAt(position) <= ' '
                    && " \t\r\n".indexOf(text.charAt(position)) >= 0) {
                position++;
            }
        } while (takesComment());
    }

    private boolean takesComment() {
        if (!isAt(position, '/') || !accepted.contains(Leniency.COMMENTS)) {
            return false;
        }
        Matcher comment = COMMENT.matcher(text).region(position, text.length());
        boolean isNext = comment.lookingAt();
        position = isNext ? comment.end() : position;
        return isNext;
    }

    private void expect(boolean isThere, String expected) throws ParseException {
        if (!isThere) {
            throw malformed(expected);
        }
    }

    private ParseException malformed(String expected) {
        return new ParseException(
                "expected " + expected
                        + (position < text.length() ? " near character " + (position + 1) : " at the end"),
                position);
    }
}
