package io.tidemark.chaos.judge.read;

import io.tidemark.chaos.judge.check.OutputFormat;
import io.tidemark.chaos.judge.effects.Effect;
import io.tidemark.chaos.judge.effects.Place;
import io.tidemark.chaos.judge.effects.Rounds;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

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
        if (cell.length() < FEWEST_DIGITS) {
            return;
        }
        for (long number : OutputFormat.allNumbers(cell)) {
            if (number >= firstFree && rounds.from(number) == number) {
                Effect effect = new Effect("", Map.of("", List.of(Long.toString(number))), "");
                firstFree = Math.max(
                        firstFree,
                        rounds.after(List.of(new Place("", "", Place.Kind.TABLE, List.of(effect), Set.of()))));
            }
        }
    }

    long firstFree() {
        return firstFree;
    }
}
