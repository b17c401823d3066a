package io.tidemark.json;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Gives as many expected values as possible an actual value of their own. Taking the first match is not enough: if
 * extra fields are ignored, {@code {"a":1}} could take the only value that {@code {"a":1,"b":2}} matches.
 *
 * @param missing the expected values that have no partner
 * @param unexpected the actual values that have no partner
 */
public record Pairing<E, A>(List<E> missing, List<A> unexpected) {
    private static final int NONE = -1;

    public static <E, A> Pairing<E, A> of(List<E> expected, List<A> actual, BiPredicate<E, A> matches) {
        List<Integer> all = IntStream.range(0, actual.size()).boxed().toList();
        return of(expected, actual, matches, any -> all);
    }

    /** @param candidatesOf returns the indexes of the actual values that may match; the same list for equal values */
    public static <E, A> Pairing<E, A> of(
            List<E> expected, List<A> actual, BiPredicate<E, A> matches, Function<E, List<Integer>> candidatesOf) {
        List<List<Integer>> candidates = expected.stream().map(candidatesOf).toList();
        IdentityHashMap<List<Integer>, Deque<Integer>> untaken = new IdentityHashMap<>();
        int[] actualOf = filled(expected.size());
        int[] expectedOf = filled(actual.size());
        BiPredicate<Integer, Integer> fits = (left, right) -> matches.test(expected.get(left), actual.get(right));
        for (int left = 0; left < actualOf.length; left++) {
            Iterator<Integer> rights = untaken.computeIfAbsent(candidates.get(left), all -> new ArrayDeque<>(all))
                    .iterator();
            while (rights.hasNext() && actualOf[left] == NONE) {
                int right = rights.next();
                if (expectedOf[right] == NONE && fits.test(left, right)) {
                    actualOf[left] = right;
                    expectedOf[right] = left;
                }
                if (expectedOf[right] != NONE) {
                    rights.remove();
                }
            }
        }
        long free = Arrays.stream(expectedOf).filter(left -> left == NONE).count();
        // What a failed search has reached is of no use to the next one either.
        int[] reachedFrom = filled(expectedOf.length);
        for (int left = 0; left < actualOf.length && free > 0; left++) {
            if (actualOf[left] == NONE && reassign(left, actualOf, expectedOf, fits, candidates, reachedFrom)) {
                Arrays.fill(reachedFrom, NONE);
                free--;
            }
        }
        return new Pairing<>(single(expected, actualOf), single(actual, expectedOf));
    }

    /** Searches for a chain of pairs that can each move on, so that one more value gets a partner (an augmenting path). */
    private static boolean reassign(
            int first,
            int[] actualOf,
            int[] expectedOf,
            BiPredicate<Integer, Integer> fits,
            List<List<Integer>> candidates,
            int[] reachedFrom) {

        Deque<Integer> open = new ArrayDeque<>(List.of(first));
        while (!open.isEmpty()) {
            int left = open.removeFirst();
            for (int right : candidates.get(left)) {
                if (reachedFrom[right] != NONE || !fits.test(left, right)) {
                    continue;
                }
                reachedFrom[right] = left;
                if (expectedOf[right] == NONE) {
                    for (int taken = right; taken != NONE; ) {
                        int taker = reachedFrom[taken];
                        int released = actualOf[taker];
                        actualOf[taker] = taken;
                        expectedOf[taken] = taker;
                        taken = released;
                    }
                    return true;
                }
                open.addLast(expectedOf[right]);
            }
        }
        return false;
    }

    private static int[] filled(int length) {
        int[] partners = new int[length];
        Arrays.fill(partners, NONE);
        return partners;
    }

    private static <T> List<T> single(List<T> values, int[] partners) {
        return IntStream.range(0, partners.length)
                .filter(index -> partners[index] == NONE)
                .mapToObj(values::get)
                .toList();
    }

    public boolean isComplete() {
        return missing.isEmpty() && unexpected.isEmpty();
    }
}
