package io.tidemark.internal.support.names;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The existing names of one kind, for a message about a name that does not exist.
 *
 * <pre>{@code
 * new KnownNames("topics", List.of("orders", "payments")).insteadOf("oders");
 * // Did you mean [orders]? The topics are [orders, payments].
 * }</pre>
 *
 * @param kind what the names belong to, in the plural, for example {@code topics}
 * @param names the existing names, in the order in which they are shown
 */
public record KnownNames(String kind, List<String> names) {
    private static final int MOST_SHOWN = 20;

    public KnownNames {
        names = List.copyOf(names);
    }

    /**
     * Returns the sentences that suggest a similar name and list the existing ones.
     *
     * @param missing the name that does not exist
     */
    public String insteadOf(String missing) {
        if (names.isEmpty()) {
            return "There are no " + kind + ".";
        }
        String nearest = nearest(names, missing);
        int more = names.size() - MOST_SHOWN;
        return (nearest == null ? "" : "Did you mean [" + nearest + "]? ")
                + "The " + kind + " are " + names.subList(0, Math.min(names.size(), MOST_SHOWN))
                + (more > 0 ? " and " + more + " more." : ".");
    }

    /**
     * Returns the most similar name, or null if none is similar. The comparison ignores case and treats '.', '-' and
     * '_' as equal.
     */
    public static @Nullable String nearest(Collection<String> names, String wanted) {
        String plain = plain(wanted);
        String nearest = null;
        int least = Math.min(Math.max(2, plain.length() / 4), (plain.length() - 1) / 2);
        for (String name : names) {
            int distance = distance(plain, plain(name));
            if (distance <= least && (nearest == null || distance < least)) {
                least = distance;
                nearest = name;
            }
        }
        return nearest;
    }

    /**
     * Returns a name that is one typo away from a given one: a character is added, missing, wrong, or swapped with the next. The case
     * and the separators '.', '-' and '_' do not count.
     */
    public static Optional<String> oneTypoFrom(Collection<String> names, String given) {
        String letters = letters(given);
        return names.stream()
                .filter(name -> differByOneTypo(letters, letters(name)) || differByOneTypo(given, name))
                .min(Comparator.comparing((String name) -> !letters(name).equals(letters))
                        .thenComparing(Comparator.naturalOrder()));
    }

    private static boolean differByOneTypo(String one, String other) {
        int start = 0;
        while (start < Math.min(one.length(), other.length()) && one.charAt(start) == other.charAt(start)) {
            start++;
        }
        int end = one.length();
        int otherEnd = other.length();
        while (end > start && otherEnd > start && one.charAt(end - 1) == other.charAt(otherEnd - 1)) {
            end--;
            otherEnd--;
        }
        return Math.max(end, otherEnd) - start <= 1
                || (end - start == 2
                        && otherEnd == end
                        && one.charAt(start) == other.charAt(start + 1)
                        && one.charAt(start + 1) == other.charAt(start));
    }

    private static String letters(String name) {
        return plain(name).replace(".", "");
    }

    private static String plain(String name) {
        return name.toLowerCase(Locale.ROOT).replace('_', '.').replace('-', '.');
    }

    /** Returns the Levenshtein distance of two names. */
    public static int distance(String from, String to) {
        int[] row = new int[to.length() + 1];
        for (int j = 0; j <= to.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= from.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int changed = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(changed, 1 + Math.min(diagonal, row[j - 1]));
            }
        }
        return row[to.length()];
    }
}
