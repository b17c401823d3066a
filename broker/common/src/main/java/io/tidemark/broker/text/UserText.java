package io.tidemark.broker.text;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.PropertyResourceBundle;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The one place that turns users' files into text. A file is UTF-8, or UTF-16 if it begins with the byte order mark of UTF-16. A
 * properties file may also be ISO-8859-1. Lines are returned with LF as their end.
 *
 * <p>The message of an {@link IOException} continues a sentence like "Cannot read [orders.avsc]: ".
 */
public final class UserText {
    /** The size of the largest file that is read. */
    public static final int MAX_BYTES = 4 * 1024 * 1024;

    private static final char BYTE_ORDER_MARK = '\uFEFF';

    /** What ISO-8859-1 makes of other encodings: control characters, and the bytes of one character of UTF-8. */
    private static final String GARBLED =
            "[\\x00\\x1A\\x80-\\x9F]|[\\xC2-\\xDE][\\xA0-\\xBF]|[\\xE0-\\xEF][\\xA0-\\xBF]{2}";

    private UserText() {}

    /** Reads a text whose format requires Unicode, such as a schema. Does not close the stream. */
    public static String read(InputStream in) throws IOException {
        return decode(in.readNBytes(MAX_BYTES + 1));
    }

    /** Decodes a text whose format requires Unicode. It never replaces a character that it cannot decode. */
    public static String decode(byte[] bytes) throws IOException {
        Charset charset = charsetOf(bytes);
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(bytes.length);
        boolean isBroken = charset.newDecoder().decode(in, out, true).isError();
        String text = plainText(out.flip().toString());
        if (isBroken) {
            throw refusal(
                    text,
                    "is not %s: it has the byte 0x%02X, perhaps of ISO-8859-1 or Windows-1252"
                            .formatted(charset.name(), in.get()));
        }
        return text;
    }

    /** Decodes a text whose content is ASCII, such as PEM. Its comments may have any encoding, so they may be garbled. */
    public static String decodeAscii(byte[] bytes) throws IOException {
        return plainText(new String(bytes, charsetOf(bytes)));
    }

    /** Reads a properties file. Does not close the stream. */
    public static SortedMap<String, String> properties(InputStream in) throws IOException {
        return properties(in.readNBytes(MAX_BYTES + 1));
    }

    /** Decodes a properties file. Without a byte order mark, the JDK reads it as UTF-8 or else as ISO-8859-1. */
    public static SortedMap<String, String> properties(byte[] bytes) throws IOException {
        // The JDK needs a line end after a last letter of ISO-8859-1.
        byte[] ended = Arrays.copyOf(bytes, bytes.length + 1);
        ended[bytes.length] = '\n';
        PropertyResourceBundle read;
        try {
            read = charsetOf(bytes).equals(UTF_16) || startsWith(bytes, 0xEF, 0xBB)
                    ? new PropertyResourceBundle(new StringReader(decode(bytes)))
                    : new PropertyResourceBundle(new ByteArrayInputStream(ended));
        } catch (IllegalArgumentException e) {
            throw new IOException(
                    "line " + lineOfBrokenEscape(decodeAscii(bytes))
                            + " has \\u without four hexadecimal digits; write a backslash as"
                            + " \\\\, and a path with /",
                    e);
        }
        SortedMap<String, String> properties = new TreeMap<>();
        for (String name : read.keySet()) {
            // Files that were joined have a byte order mark in the middle, and web pages indent with no-break spaces.
            String stripped = strip(name);
            if (stripped.equals(name) || !(stripped.isEmpty() || stripped.startsWith("#"))) {
                properties.put(stripped, read.getString(name));
            }
        }
        if (Pattern.compile(GARBLED).matcher(properties.toString()).find()) {
            // Throws with the line, unless the file is Unicode and really has these characters.
            decode(bytes);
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

    private static Charset charsetOf(byte[] bytes) throws IOException {
        if (bytes.length > MAX_BYTES) {
            throw new IOException("it has more than " + MAX_BYTES + " bytes, which is the limit for a text file");
        }
        return startsWith(bytes, 0xFF, 0xFE) || startsWith(bytes, 0xFE, 0xFF) ? UTF_16 : UTF_8;
    }

    private static boolean startsWith(byte[] bytes, int first, int second) {
        return bytes.length >= 2 && bytes[0] == (byte) first && bytes[1] == (byte) second;
    }

    private static String plainText(String decoded) throws IOException {
        String text = clean(decoded);
        int control = Math.max(text.indexOf('\0'), text.indexOf('\u001A'));
        if (control >= 0) {
            throw refusal(
                    text.substring(0, control),
                    text.charAt(control) == 0
                            ? "has a zero byte, as in a binary file, in UTF-32, or in UTF-16 without a byte order mark"
                            : "has Ctrl-Z, with which DOS ends a file");
        }
        return text;
    }

    private static IOException refusal(String textBefore, String cause) {
        long line = textBefore.chars().filter(c -> c == '\n').count() + 1;
        return new IOException("line " + line + " " + cause + "; save it as plain text with the encoding UTF-8");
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
