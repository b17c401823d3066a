package io.tidemark.assertions;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the expected values with actual ones that it gets one by one. It needs linear time, and keeps only a few actual ones. */
final class ValueComparison {
    private final List<String> expected;

    /** The number of values before the first difference. */
    private int equalCount;

    private long count;

    /** Null while all values have come in the expected order. */
    private @Nullable Rest rest;

    /** What has come since the first difference. */
    private static final class Rest {
        /** How often each value is still expected. */
        final Map<String, int[]> lacking;

        /** The same counters, in the order of the values that were still expected at the first difference. */
        final int[][] inOrder;

        final List<String> first = new ArrayList<>();
        final Sample unexpected = new Sample();

        Rest(List<String> expected) {
            lacking = GivenValues.mapFor(expected.size());
            inOrder = new int[expected.size()][];
            for (int index = 0; index < inOrder.length; index++) {
                inOrder[index] = lacking.computeIfAbsent(expected.get(index), any -> new int[1]);
                inOrder[index][0]++;
            }
        }

        void add(String value) {
            if (first.size() < Difference.MOST_SHOWN) {
                first.add(value);
            }
            int[] times = lacking.get(value);
            if (times == null || times[0] == 0) {
                unexpected.add(() -> value);
            } else {
                times[0]--;
            }
        }
    }

    ValueComparison(List<String> expected) {
        this.expected = expected;
    }

    /** Returns true if the values so far are the first expected ones, in their order. */
    boolean add(String value) {
        count++;
        if (rest == null) {
            if (equalCount < expected.size() && expected.get(equalCount).equals(value)) {
                equalCount++;
                return true;
            }
            rest = new Rest(expected.subList(equalCount, expected.size()));
        }
        rest.add(value);
        return false;
    }

    List<String> expected() {
        return expected;
    }

    long count() {
        return count;
    }

    boolean isEqualInOrder() {
        return rest == null && equalCount == expected.size();
    }

    boolean isEqualInAnyOrder() {
        return count == expected.size() && unexpected().count() == 0;
    }

    Sample unexpected() {
        return rest == null ? new Sample() : rest.unexpected;
    }

    /** Returns the expected values that have not come. Of equal ones, these are the last. */
    List<String> missing() {
        if (rest == null) {
            return expected.subList(equalCount, expected.size());
        }
        long missingCount = expected.size() - (count - rest.unexpected.count());
        List<String> missing = new ArrayList<>();
        for (int index = expected.size() - 1; missing.size() < missingCount; index--) {
            int[] times = rest.inOrder[index - equalCount];
            if (times[0] > 0) {
                times[0]--;
                missing.add(expected.get(index));
            }
        }
        // Restores the counts, which the loop has used up.
        for (String value : missing) {
            Objects.requireNonNull(rest.lacking.get(value))[0]++;
        }
        Collections.reverse(missing);
        return missing;
    }

    /** Returns the expected values of which not even one copy has come. */
    List<String> absent() {
        List<String> missing = missing();
        Map<String, Integer> cameCounts = GivenValues.mapFor(missing.size());
        missing.forEach(value -> cameCounts.merge(value, -1, Integer::sum));
        expected.forEach(value -> cameCounts.computeIfPresent(value, (same, times) -> times + 1));
        return missing.stream()
                .filter(value -> cameCounts.getOrDefault(value, 0) == 0)
                .toList();
    }

    /** Describes the actual values, which differ from the expected ones in any order. */
    String inAnyOrder() {
        return isShort()
                ? firstActual().stream().sorted().toList().toString()
                : surplusAndLack(Sample.sorted(missing()));
    }

    /** Describes the actual values, which differ from the expected ones at least in their order. */
    String inOrder() {
        if (isShort()) {
            return firstActual().toString();
        }
        List<String> missing = missing();
        return (isEqualInAnyOrder()
                        ? counted() + " in another order"
                        : surplusAndLack(Sample.of(missing, missing.size())))
                + "\n  first difference at index " + equalCount + ": " + at(rest == null ? List.of() : rest.first, 0)
                + " instead of " + at(expected, equalCount);
    }

    private String surplusAndLack(Sample missing) {
        Sample unexpected = unexpected();
        return counted()
                + Difference.line("missing", missing)
                + Difference.line("unexpected", unexpected)
                + (missing.count() == 0 || unexpected.count() == 0
                        ? ""
                        : Difference.inside(
                                missing.first().getFirst(), unexpected.first().getFirst()));
    }

    private boolean isShort() {
        return count <= Difference.MOST_SHOWN && Difference.isShort(expected) && Difference.isShort(firstActual());
    }

    private List<String> firstActual() {
        return Stream.concat(
                        expected.subList(0, equalCount).stream(), rest == null ? Stream.empty() : rest.first.stream())
                .toList();
    }

    private static String at(List<String> values, int index) {
        return index < values.size() ? "[" + Difference.shortened(values.get(index)) + "]" : "the end";
    }

    private String counted() {
        return count + (count == 1 ? " value" : " values");
    }
}
