package io.tidemark.state;

import io.tidemark.broker.types.ApiStatus;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.stream.Collectors;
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
 * @hidden
 */
@ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class RecordText {
    private static final int FIRST_BYTE = Character.MIN_LOW_SURROGATE;

    private RecordText() {}

    /** Returns the exact text of the key, or its JSON if the schema registry decodes it. */
    public static @Nullable String exactKey(ReplicaRecord record) {
        return exact(record.key(), record.keyText());
    }

    /** Returns the exact text of the value, or its JSON if the schema registry decodes it. */
    public static @Nullable String exactValue(ReplicaRecord record) {
        return exact(record.value(), record.valueText());
    }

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
        if (data instanceof ByteBuffer buffer) {
            byte[] bytes = new byte[buffer.remaining()];
            buffer.duplicate().get(bytes);
            return shown(bytes);
        }
        String text = data instanceof byte[] bytes ? exact(bytes) : String.valueOf(data);
        if (text.codePoints().noneMatch(RecordText::isByte)) {
            return text;
        }
        HexFormat hex = HexFormat.of().withUpperCase();
        return text.codePoints()
                .mapToObj(point -> isByte(point) ? "\\x" + hex.toHexDigits((byte) point) : Character.toString(point))
                .collect(Collectors.joining());
    }

    private static boolean isByte(int codePoint) {
        return codePoint >= FIRST_BYTE && codePoint <= FIRST_BYTE + 0xFF;
    }
}
