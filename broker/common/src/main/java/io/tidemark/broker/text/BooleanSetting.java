package io.tidemark.broker.text;

import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads a setting that is {@code true} or {@code false}, in upper or lower case. */
public final class BooleanSetting {
    private BooleanSetting() {}

    /**
     * Reads a value as a user has typed or pasted it.
     *
     * @throws IllegalArgumentException if it is neither true nor false
     */
    public static boolean parse(String name, String value) {
        String word = UserText.strip(value);
        return ofWord(word)
                .orElseThrow(() -> new IllegalArgumentException(name + " is [" + word + "]. Set it to true or false"));
    }

    /** Reads a value that is checked elsewhere, such as a config of a broker. A missing or invalid one is false. */
    public static boolean isTrue(@Nullable String value) {
        return value != null && ofWord(UserText.strip(value)).orElse(false);
    }

    /** Reads the word alone, with nothing around it. Returns empty for any other text. */
    public static Optional<Boolean> ofWord(String word) {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "true" -> Optional.of(true);
            case "false" -> Optional.of(false);
            default -> Optional.empty();
        };
    }
}
