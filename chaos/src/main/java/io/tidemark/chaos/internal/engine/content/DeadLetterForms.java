package io.tidemark.chaos.internal.engine.content;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Recognizes the usual names of dead letter topics, and a dead letter that holds an input record. */
public final class DeadLetterForms {
    private static final Pattern NAME = Pattern.compile("(?i)(^|[._-])dl[tq]($|[._-])|dead[._-]?letter");

    private DeadLetterForms() {}

    public static boolean hasUsualName(String topic) {
        return NAME.matcher(topic).find();
    }

    /** Returns true if the value of a dead letter is a copy or an envelope of that of a record. */
    public static boolean carries(byte @Nullable [] letter, byte @Nullable [] value) {
        return Arrays.equals(letter, value) || (letter != null && value != null && wraps(letter, value));
    }

    /** Returns true if a dead letter wraps a value, as an envelope with the cause of the error does. */
    public static boolean wraps(byte[] letter, byte[] value) {
        String text = new String(value, StandardCharsets.ISO_8859_1).replace("\\", "");
        return !text.isEmpty()
                && Pattern.compile("(?<!\\d)" + Pattern.quote(text) + "(?!\\d)")
                        .matcher(new String(letter, StandardCharsets.ISO_8859_1).replace("\\", ""))
                        .find();
    }
}
