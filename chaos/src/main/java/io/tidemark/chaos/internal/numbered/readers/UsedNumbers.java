package io.tidemark.chaos.internal.numbered.readers;

import io.tidemark.chaos.internal.numbered.twins.Rounds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;

/** Finds the numbers of earlier input in rows that are not kept. */
final class UsedNumbers {
    /** The most rows that are looked at in a table that the application only queries. */
    static final int MOST_QUERIED_ROWS = 20_000;

    private static final int FEWEST_DIGITS = 6;

    private final Rounds rounds;
    private final Set<Object> scanned = new HashSet<>();
    private long firstFree;

    UsedNumbers(Rounds rounds) {
        this.rounds = rounds;
    }

    boolean isScanned(Object source) {
        return scanned.contains(source);
    }

    void onScanned(Object source) {
        scanned.add(source);
    }

    void add(String cell) {
        for (long number : numbersIn(cell)) {
            if (number >= firstFree) {
                firstFree = Math.max(firstFree, rounds.after(LongStream.of(number)));
            }
        }
    }

    /** Returns true if a cell has a number that an input of any run may have. */
    boolean mayBeIn(String cell) {
        return !numbersIn(cell).isEmpty();
    }

    /** It looks at each cell of a large table, for which a regular expression is too slow. */
    private List<Long> numbersIn(String cell) {
        List<Long> numbers = new ArrayList<>();
        int start = 0;
        for (int end = 0; end <= cell.length(); end++) {
            if (end == cell.length() || cell.charAt(end) < '0' || cell.charAt(end) > '9') {
                if (end - start >= FEWEST_DIGITS) {
                    List<Long> found = end - start <= Rounds.DIGITS
                            ? List.of(Long.parseLong(cell, start, end, 10))
                            : Rounds.numbersIn(cell.substring(start, end));
                    for (long number : found) {
                        if (number <= Integer.MAX_VALUE && rounds.from(number) == number) {
                            numbers.add(number);
                        }
                    }
                }
                start = end + 1;
            }
        }
        return numbers;
    }

    long firstFree() {
        return firstFree;
    }
}
