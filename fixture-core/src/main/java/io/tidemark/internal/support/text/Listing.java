package io.tidemark.internal.support.text;

import java.util.Collection;
import java.util.stream.Collectors;

/** Lists the first of many things in a message. */
public final class Listing {
    private Listing() {}

    /** Returns for example {@code a, b and 998 more}. */
    public static String of(Collection<?> items, int most) {
        return items.stream().limit(most).map(String::valueOf).collect(Collectors.joining(", "))
                + (items.size() > most ? " and " + (items.size() - most) + " more" : "");
    }
}
