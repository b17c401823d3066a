package io.tidemark.internal.support.text;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Turns keys and values into text without losing bytes. UTF-8 is its own text.
 *
 * <p>In the <i>exact</i> text of other data, each byte that is not printable ASCII is a lone surrogate, which no UTF-8 decodes
 * to. So only equal bytes have equal texts. The <i>shown</i> text has an escape in place of each surrogate:
 *
 * <pre>{@code
 * String shown = RecordText.shown(new byte[] {'a', (byte) 200}); // a\xC8
 * }</pre>
 *
 * <p>Verdicts compare shown texts, so these keep control characters. What people read is {@link #printed} or {@link #legible}.
 */
public final class RecordText {
    private static final int FIRST_BYTE = Character.MIN_LOW_SURROGATE;

    private RecordText() {}

    /** Returns the text that was decoded from bytes, or the exact one if they were read as UTF-8 with a loss. */
    public static @Nullable String exact(byte @Nullable [] bytes, @Nullable String decoded) {
        return bytes != null
                        && decoded != null
                        && hasReplacement(decoded)
                        && decoded.equals(new String(bytes, StandardCharsets.UTF_8))
                ? exact(bytes)
                : decoded;
    }

    private static String exact(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        if (!hasReplacement(text) || Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes)) {
            return text;
        }
        StringBuilder exact = new StringBuilder(bytes.length);
        for (byte next : bytes) {
            exact.appendCodePoint(
                    next >= ' ' && next <= '~' && next != '\\' ? next : FIRST_BYTE + Byte.toUnsignedInt(next));
        }
        return exact.toString();
    }

    private static boolean hasReplacement(String text) {
        return text.indexOf('\uFFFD') >= 0;
    }

    /** Returns the shown text of an array of bytes, of a buffer, or of any object whose text contains exact texts. */
    public static String shown(@Nullable Object data) {
        boolean isBinary = data instanceof ByteBuffer || data instanceof byte[];
        return escaped(isBinary ? exact(bytesOf(data)) : String.valueOf(data), RecordText::isByte);
    }

    /**
     * Returns a key, a value or a header for people to read. What Kafka's serializers write for an integer is {@code (int) 123} or
     * {@code (long) 123}, and other data that is no text has an escape for each byte that is not printable ASCII.
     *
     * @param data bytes, a buffer or an exact text
     */
    public static String printed(@Nullable Object data) {
        byte[] bytes = bytesOf(data);
        String text = exact(bytes);
        if (text.codePoints().noneMatch(point -> isByte(point) || isControl(point))) {
            return text;
        }
        boolean isSmall = bytes[0] == 0 || bytes[0] == -1;
        if (isSmall && (bytes.length == Integer.BYTES || (bytes.length == Long.BYTES && bytes[1] == bytes[0]))) {
            return (bytes.length == Integer.BYTES ? "(int) " : "(long) ") + new BigInteger(bytes);
        }
        return escaped(text, point -> isByte(point) || point < ' ' || isControl(point));
    }

    /**
     * Returns a text that quotes data, with an escape for each byte, each control character other than a tab or a line end, and each
     * character that changes the direction of the text after it.
     */
    public static String legible(String text) {
        return escaped(text, point -> isByte(point) || isControl(point) || changesDirection(point));
    }

    /** Returns a name, or a text with names, as {@link #legible} does, and also with an escape for each tab and line end. */
    public static String line(String text) {
        return escaped(text, point -> isByte(point) || point < ' ' || isControl(point) || changesDirection(point));
    }

    private static byte[] bytesOf(@Nullable Object data) {
        if (data instanceof byte[] bytes) {
            return bytes;
        }
        if (data instanceof ByteBuffer buffer) {
            byte[] bytes = new byte[buffer.remaining()];
            buffer.duplicate().get(bytes);
            return bytes;
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        String.valueOf(data)
                .codePoints()
                .forEach(point -> bytes.writeBytes(
                        isByte(point)
                                ? new byte[] {(byte) point}
                                : Character.toString(point).getBytes(StandardCharsets.UTF_8)));
        return bytes.toByteArray();
    }

    private static String escaped(String text, IntPredicate isEscaped) {
        if (text.codePoints().noneMatch(isEscaped)) {
            return text;
        }
        StringBuilder shown = new StringBuilder();
        text.codePoints()
                .forEach(point -> shown.append(isEscaped.test(point) ? escapeOf(point) : Character.toString(point)));
        return shown.toString();
    }

    private static String escapeOf(int codePoint) {
        HexFormat hex = HexFormat.of().withUpperCase();
        return changesDirection(codePoint)
                ? "\\u" + hex.toHexDigits((char) codePoint)
                : "\\x" + hex.toHexDigits((byte) codePoint);
    }

    /** Returns true for the characters with Unicode's property Bidi_Control. */
    private static boolean changesDirection(int codePoint) {
        return codePoint == 0x061C
                || codePoint == 0x200E
                || codePoint == 0x200F
                || (codePoint >= 0x202A && codePoint <= 0x202E)
                || (codePoint >= 0x2066 && codePoint <= 0x2069);
    }

    private static boolean isControl(int codePoint) {
        return codePoint == 0x7F || (codePoint < ' ' && "\t\r\n".indexOf(codePoint) < 0);
    }

    private static boolean isByte(int codePoint) {
        return codePoint >= FIRST_BYTE && codePoint <= FIRST_BYTE + 0xFF;
    }
}
