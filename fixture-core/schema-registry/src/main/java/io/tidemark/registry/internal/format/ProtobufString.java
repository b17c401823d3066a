package io.tidemark.registry.internal.format;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A string of a .proto file.
 *
 * @param text what stands between the quotes. Each ASCII character has one notation. Other bytes stay escapes and other
 *     characters stay characters, because protoc and Wire do not agree on how the two relate.
 */
record ProtobufString(String text) {
    private static final Pattern ESCAPE = Pattern.compile(
            "\\\\(?:([0-7]{1,3})|[xX](\\p{XDigit}{1,2})|u(\\p{XDigit}{4})|U(00(?:0\\p{XDigit}|10)\\p{XDigit}{4})|(.))",
            Pattern.DOTALL);
    private static final String LETTERS = "nrt\\\"abfv'?";
    private static final String MEANINGS = "\n\r\t\\\"\u0007\b\f\u000b'?";

    /** How many of the letters are also written. */
    private static final int WRITTEN_LETTERS = 5;

    private static final int DELETE = 0x7f;

    /** Returns the string that means some characters. */
    static ProtobufString of(String value) {
        StringBuilder text = new StringBuilder();
        value.chars().forEach(sign -> append(text, sign));
        return new ProtobufString(text.toString());
    }

    /** Returns the string that means some bytes, of which each is one character. */
    static ProtobufString ofBytes(String bytes) {
        StringBuilder text = new StringBuilder();
        bytes.chars().forEach(sign -> appendByte(text, sign & 0xff));
        return new ProtobufString(text.toString());
    }

    /** Reads what a file has between two quotes. An unknown escape stays as it is. */
    static ProtobufString parse(String source) {
        StringBuilder text = new StringBuilder();
        Matcher escape = ESCAPE.matcher(source);
        int position = 0;
        for (; escape.find(); position = escape.end()) {
            text.append(of(source.substring(position, escape.start())).text);
            String other = escape.group(5);
            if (escape.group(1) != null || escape.group(2) != null) {
                appendByte(text, byteOf(escape));
            } else if (other == null) {
                append(text, Integer.parseInt(escape.group(escape.group(3) != null ? 3 : 4), 16));
            } else if (LETTERS.contains(other) || other.charAt(0) < ' ') {
                append(text, meaning(other).charAt(0));
            } else {
                text.append(escape.group());
            }
        }
        return new ProtobufString(text + of(source.substring(position)).text);
    }

    private static int byteOf(Matcher escape) {
        return escape.group(1) != null
                ? Integer.parseInt(escape.group(1), 8) & 0xff
                : Integer.parseInt(escape.group(2), 16);
    }

    private static String meaning(String letter) {
        return LETTERS.contains(letter) ? String.valueOf(MEANINGS.charAt(LETTERS.indexOf(letter))) : letter;
    }

    private static void append(StringBuilder text, int sign) {
        if (sign <= DELETE) {
            appendByte(text, sign);
        } else {
            text.appendCodePoint(sign);
        }
    }

    private static void appendByte(StringBuilder text, int value) {
        int letter = MEANINGS.indexOf(value);
        if (letter >= 0 && letter < WRITTEN_LETTERS) {
            text.append('\\').append(LETTERS.charAt(letter));
        } else if (value < ' ' || value >= DELETE) {
            text.append('\\').append(value >> 6).append(value >> 3 & 7).append(value & 7);
        } else {
            text.append((char) value);
        }
    }

    /** Returns what the string means to protoc. */
    byte[] bytes() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Matcher escape = ESCAPE.matcher(text);
        int position = 0;
        for (; escape.find(); position = escape.end()) {
            bytes.writeBytes(text.substring(position, escape.start()).getBytes(StandardCharsets.UTF_8));
            if (escape.group(1) != null) {
                bytes.write(byteOf(escape));
            } else {
                bytes.writeBytes(meaning(escape.group().substring(1)).getBytes(StandardCharsets.UTF_8));
            }
        }
        bytes.writeBytes(text.substring(position).getBytes(StandardCharsets.UTF_8));
        return bytes.toByteArray();
    }

    String value() {
        return new String(bytes(), StandardCharsets.UTF_8);
    }

    @Override
    public String toString() {
        return '"' + Json.escapeLoneSurrogates(text) + '"';
    }
}
