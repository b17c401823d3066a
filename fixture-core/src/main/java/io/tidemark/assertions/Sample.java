package io.tidemark.assertions;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.function.Supplier;

/** Counts texts, and keeps the first of them for a message and for the diagnosis. */
final class Sample {
    private static final int MAX_KEPT = 100;

    /** Beyond this length in all, it keeps only the texts that a message shows. */
    private static final int MAX_CHARS = 1 << 22;

    private final List<String> first = new ArrayList<>();
    private final Set<String> distinct = new LinkedHashSet<>();
    private long count;
    private long chars;

    /** Returns the sample that the texts would give in their natural order, as far as a message shows it. */
    static Sample sorted(Collection<String> texts) {
        Queue<String> smallest = new PriorityQueue<>(Comparator.reverseOrder());
        for (String text : texts) {
            if (smallest.size() < Difference.MOST_SHOWN || text.compareTo(smallest.element()) < 0) {
                smallest.add(text);
                if (smallest.size() > Difference.MOST_SHOWN) {
                    smallest.remove();
                }
            }
        }
        return of(smallest.stream().sorted().toList(), texts.size());
    }

    /** @param count the number of all texts, which begin with these */
    static Sample of(Collection<String> first, long count) {
        Sample sample = new Sample();
        first.stream().limit(MAX_KEPT).forEach(text -> sample.add(() -> text));
        sample.count = count;
        return sample;
    }

    /** @param text is only called if the text may be kept */
    void add(Supplier<String> text) {
        count++;
        if (count <= Difference.MOST_SHOWN || (distinct.size() < MAX_KEPT && chars < MAX_CHARS)) {
            String next = text.get();
            if (distinct.add(next) || count <= MAX_KEPT) {
                chars += next.length();
            }
            if (count <= MAX_KEPT) {
                first.add(next);
            }
        }
    }

    long count() {
        return count;
    }

    List<String> first() {
        return first;
    }

    List<String> firstDistinct() {
        return List.copyOf(distinct);
    }

    String joined(String separator) {
        return Difference.joined(first, count, separator);
    }

    @Override
    public String toString() {
        return "[" + joined(", ") + "]";
    }
}
