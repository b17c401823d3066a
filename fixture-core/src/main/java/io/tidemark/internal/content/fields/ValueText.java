package io.tidemark.internal.content.fields;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.internal.support.text.RecordText;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** The text by which a value is compared. A long one is cut, and ends with a digest of the whole. */
public final class ValueText {
    /** Of a larger value, only the beginning is decoded. */
    public static final int MOST_BYTES = 1 << 20;

    private static final int DIGEST_BYTES = 8;
    private static final int DATE_LENGTH = 10;
    private static final Pattern ENDS_WITH_HOURS = Pattern.compile(".*:.*[+-]\\d\\d");

    private ValueText() {}

    /** SQL has a space between the date and the time, and may leave out the minutes of an offset. */
    public static String isoTime(String sql) {
        int space = sql.startsWith(" ", DATE_LENGTH) ? sql.indexOf(' ') : -1;
        String text = space < 0 ? sql : sql.substring(0, space) + 'T' + sql.substring(space + 1);
        return ENDS_WITH_HOURS.matcher(text).matches() ? text + ":00" : text;
    }

    public static String cut(String text, int longest) {
        return text.length() <= longest ? text : withDigest(text, longest, text.getBytes(UTF_8));
    }

    public static String cut(byte[] bytes, int longest) {
        return bytes.length <= MOST_BYTES
                ? cut(RecordText.shown(bytes), longest)
                : withDigest(RecordText.shown(Arrays.copyOf(bytes, longest)), longest, bytes);
    }

    private static String withDigest(String text, int longest, byte[] whole) {
        int end = Math.min(longest, text.length());
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(whole);
            return text.substring(0, Character.isHighSurrogate(text.charAt(end - 1)) ? end - 1 : end) + "... (digest "
                    + HexFormat.of().formatHex(digest, 0, DIGEST_BYTES) + ")";
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JVM has SHA-256", e);
        }
    }
}
