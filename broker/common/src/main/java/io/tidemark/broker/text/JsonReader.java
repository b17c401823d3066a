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

    private static final Pattern LITERAL = Pattern.compile("true|false|null|-?(\\d++)(?:\\.\\d++)?(?:[eE][+-]?\\d++)?");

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
        if (!takes('}')) {
            do {
                expect(takes('"'), "the name of a field in double quotes");
                String name = restOfString();
                onToken.accept(depth + 1);
                if (!accepted.contains(Leniency.REPEATED_FIELDS) && !names.add(name)) {
                    throw new ParseException("the field " + new JsonString(name) + " occurs twice", position);
                }
                expect(takes(':'), "a colon");
                fields.add(Map.entry(name, value(depth + 1)));
            } while (takes(','));
            expect(takes('}'), "a comma or }");
        }
        return new JsonObject(List.copyOf(fields));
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
        Matcher literal = LITERAL.matcher(text).region(position, text.length());
        expect(literal.lookingAt(), "a value");
        String digits = literal.group(1);
        expect(
                digits == null
                        || digits.length() == 1
                        || digits.charAt(0) != '0'
                        || accepted.contains(Leniency.LOOSE_VALUES),
                "a number without a leading zero");
        position = literal.end();
        return new JsonLiteral(literal.group());
    }

    private String restOfString() throws ParseException {
        StringBuilder value = new StringBuilder();
        for (char sign = next(); sign != '"'; sign = next()) {
            expect(
                    sign >= ' ' || accepted.contains(Leniency.LOOSE_VALUES),
                    "an escape in place of the control character");
            value.append(sign == '\\' ? escaped() : sign);
        }
        return value.toString();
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
        boolean isNext = position < text.length() && text.charAt(position) == sign;
        position += isNext ? 1 : 0;
        return isNext;
    }

    private void skipSpace() {
        do {
            while (position < text.length() && " \t\r\n".indexOf(text.charAt(position)) >= 0) {
                position++;
            }
        } while (takesComment());
    }

    private boolean takesComment() {
        if (!text.startsWith("/", position) || !accepted.contains(Leniency.COMMENTS)) {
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
