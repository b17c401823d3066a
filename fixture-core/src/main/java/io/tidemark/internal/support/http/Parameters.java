package io.tidemark.internal.support.http;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Reads a raw query or a form, such as {@code a=1&b}. A name without {@code =} has the empty value. */
public final class Parameters {
    private Parameters() {}

    /**
     * Returns the last value of each name.
     *
     * @throws IllegalArgumentException for a % without two hexadecimal digits, which a valid URI does not have
     */
    public static Map<String, String> last(@Nullable String encoded) {
        Map<String, String> last = new HashMap<>();
        all(encoded, text -> URLDecoder.decode(text, StandardCharsets.UTF_8))
                .forEach((name, values) -> last.put(name, values.getLast()));
        return last;
    }

    /** Returns the values of each name in their order. The decoder gets each name and each value. */
    public static Map<String, List<String>> all(@Nullable String encoded, UnaryOperator<String> decoder) {
        Map<String, List<String>> all = new HashMap<>();
        for (String pair : Objects.requireNonNullElse(encoded, "").split("&", -1)) {
            String[] parts = pair.split("=", 2);
            all.computeIfAbsent(decoder.apply(parts[0]), name -> new ArrayList<>())
                    .add(parts.length == 1 ? "" : decoder.apply(parts[1]));
        }
        return all;
    }
}
