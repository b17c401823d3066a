package io.tidemark.broker.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The one place that turns users' files into text. It reads UTF-8, UTF-16 and UTF-32, with or without a byte order mark,
 * and returns lines that end with LF. It never replaces a character that it cannot decode.
 *
 * <p>The message of an {@link IOException} continues a sentence like "Cannot read [orders.avsc]: ".
 */
public final class UserText {
    /** The size of the largest file that is read. */
    public static final int MAX_BYTES = 4 * 1024 * 1024;

    private static final char BYTE_ORDER_MARK = '\uFEFF';

    private UserText() {}

    /** Reads a text whose format requires Unicode, such as a schema. Does not close the stream. */
    public static String read(InputStream in) throws IOException {
        return decode(bytes(in));
    }

    /** Decodes a text whose format requires Unicode. */
    public static String decode(byte[] bytes) throws IOException {
        return checked(decodeAs(charsetOf(bytes), bytes));
    }

    /**
     * Decodes a text of a format that Kafka reads as ISO-8859-1: properties and PEM. Each line that is not UTF-8 is read
     * that way, so a comment from another editor does not change the values around it.
     */
    public static String decodeOrLatin1(byte[] bytes) throws IOException {
        if (!charsetOf(bytes).equals(StandardCharsets.UTF_8)) {
            return decode(bytes);
        }
        StringBuilder text = new StringBuilder(bytes.length);
        // The byte order mark is a piece of its own, because the rest of its line may be ISO-8859-1.
        int start = bytes.length >= 3 && bytes[0] == (byte) 0xEF && bytes[1] == (byte) 0xBB && bytes[2] == (byte) 0xBF
                ? 3
                : 0;
        for (int end = start + 1; end <= bytes.length; end++) {
            if (end == bytes.length || bytes[end - 1] == '\n' || bytes[end - 1] == '\r') {
                text.append(utf8OrLatin1(Arrays.copyOfRange(bytes, start, end)));
                start = end;
            }
        }
        return checked(text.toString());
    }

    private static String utf8OrLatin1(byte[] line) {
        String text = new String(line, StandardCharsets.UTF_8);
        boolean isUtf8 = Arrays.equals(text.getBytes(StandardCharsets.UTF_8), line);
        return isUtf8 ? text : new String(line, StandardCharsets.ISO_8859_1);
    }

    /** Reads a properties file. Does not close the stream. */
    public static SortedMap<String, String> properties(InputStream in) throws IOException {
        return properties(bytes(in));
    }

    /** Decodes a properties file. */
    public static SortedMap<String, String> properties(byte[] bytes) throws IOException {
        String text = decodeOrLatin1(bytes);
        Properties read = new Properties();
        try {
            read.load(new StringReader(text));
        } catch (IllegalArgumentException e) {
            throw new IOException(
                    "line " + lineOfBrokenEscape(text)
                            + " has \\u without four hexadecimal digits; write a backslash as"
                            + " \\\\, and a path with /",
                    e);
        }
        SortedMap<String, String> properties = new TreeMap<>();
        for (String name : read.stringPropertyNames()) {
            // Files that were joined have a byte order mark in the middle, and web pages indent with no-break spaces.
            String stripped = strip(name);
            if (stripped.equals(name) || !(stripped.isEmpty() || stripped.startsWith("#"))) {
                properties.put(stripped, read.getProperty(name));
            }
        }
        return properties;
    }

    /** Returns a text that the user has decoded, without a byte order mark and with LF as its line end. */
    public static String clean(String text) {
        int start = 0;
        while (start < text.length() && text.charAt(start) == BYTE_ORDER_MARK) {
            start++;
        }
        return text.substring(start).replace("\r\n", "\n").replace('\r', '\n');
    }

    /** Returns a typed or pasted value without the white space and the invisible characters around it. */
    public static String strip(String value) {
        int start = 0;
        int end = value.length();
        while (start < end && isInvisible(value.charAt(start))) {
            start++;
        }
        while (start < end && isInvisible(value.charAt(end - 1))) {
            end--;
        }
        return value.substring(start, end);
    }

    private static boolean isInvisible(char c) {
        return Character.isWhitespace(c) || Character.isSpaceChar(c) || Character.getType(c) == Character.FORMAT;
    }

    private static byte[] bytes(InputStream in) throws IOException {
        return in.readNBytes(MAX_BYTES + 1);
    }

    /** Without a byte order mark, the zero bytes of the first character tell the encoding: it is ASCII in all formats. */
    private static Charset charsetOf(byte[] bytes) throws IOException {
        if (bytes.length > MAX_BYTES) {
            throw new IOException("it has more than " + MAX_BYTES + " bytes, which is the limit for a text file");
        }
        if (bytes.length >= 4) {
            int first = ByteBuffer.wrap(bytes).getInt();
            if (first >>> 16 == 0) {
                return Charset.forName("UTF-32BE");
            }
            if ((first & 0xFFFF) == 0) {
                return Charset.forName("UTF-32LE");
            }
        }
        if (bytes.length >= 2) {
            int first = ByteBuffer.wrap(bytes).getChar();
            if (first == BYTE_ORDER_MARK || bytes[0] == 0) {
                return StandardCharsets.UTF_16BE;
            }
            if (first == 0xFFFE || bytes[1] == 0) {
                return StandardCharsets.UTF_16LE;
            }
        }
        return StandardCharsets.UTF_8;
    }

    private static String decodeAs(Charset charset, byte[] bytes) throws IOException {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(bytes.length);
        boolean isBroken = charset.newDecoder().decode(in, out, true).isError();
        String text = out.flip().toString();
        if (isBroken) {
            String guess =
                    charset.equals(StandardCharsets.UTF_8) ? ", perhaps ISO-8859-1 (Latin-1) or Windows-1252" : "";
            throw new IOException(String.format(
                    Locale.ROOT,
                    "line %d is not %s: it has the byte 0x%02X%s; save the file with the encoding UTF-8",
                    lineAtEndOf(clean(text)),
                    charset.name(),
                    in.get(),
                    guess));
        }
        return text;
    }

    private static String checked(String decoded) throws IOException {
        String text = clean(decoded);
        int zero = text.indexOf('\0');
        if (zero >= 0) {
            throw new IOException("line " + lineAtEndOf(text.substring(0, zero)) + " has a zero byte, so it is a binary"
                    + " file or mixes encodings; save it as text with the encoding UTF-8");
        }
        // DOS ends a file with Ctrl-Z.
        return text.endsWith("\u001A") ? text.substring(0, text.length() - 1) : text;
    }

    private static long lineAtEndOf(String text) {
        return text.chars().filter(c -> c == '\n').count() + 1;
    }

    private static int lineOfBrokenEscape(String text) throws IOException {
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            try {
                if (lines.get(i).contains("\\u")) {
                    new Properties().load(new StringReader(lines.get(i)));
                }
            } catch (IllegalArgumentException e) {
                return i + 1;
            }
        }
        return lines.size();
    }
}
