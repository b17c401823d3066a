package io.tidemark.internal.explain.evidence;

import io.tidemark.internal.support.html.Html;
import java.util.Arrays;
import java.util.Collection;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Shortens the labels of a chart so that each keeps the part that tells it from the most similar other one. Immutable. */
final class ChartLabels {
    private final NavigableSet<String> all;
    private final int longest;

    ChartLabels(Collection<String> all, int longest) {
        this.all = new TreeSet<>(all);
        this.longest = longest;
    }

    /** Returns a label, its beginning, or its beginning and the place where it differs. An ellipsis stands for each gap. */
    String shortened(String label) {
        int[] letters = label.codePoints().toArray();
        int difference = Stream.of(all.lower(label), all.higher(label))
                .filter(Objects::nonNull)
                .mapToInt(other -> Arrays.mismatch(letters, other.codePoints().toArray()))
                .reduce(0, Math::max);
        if (letters.length <= longest || difference < longest - 1) {
            return Html.shortened(label, longest);
        }
        int headLength = longest / 2;
        int restLength = longest - headLength - 1;
        int from = Math.min(difference - restLength / 8, letters.length - restLength);
        return new String(letters, 0, headLength) + "\u2026"
                + Html.shortened(new String(letters, from, letters.length - from), restLength);
    }
}
