package io.tidemark.chaos.judge.effects;

import io.tidemark.chaos.judge.check.OutputFormat;
import java.util.Collection;
import java.util.List;
import java.util.stream.LongStream;

/**
 * The numbers of the input. Twins leave the same remainder for all divisors up to 10 and for 1,000, so a test that computes a key
 * or an amount from a remainder gives them the same one. A number has six digits or more, so that it is no count or id by chance.
 *
 * @param offset where a round begins within its distance to the next one
 */
public record Rounds(long offset) {
    /** Pairs and other small groups of numbers fit into a round whole. */
    public static final int SIZE = 12;

    private static final long DISTANCE = 63_000;
    private static final int OFFSETS = 80;
    private static final long FAR = 1_000_000_000;

    public static Rounds ofSeed(long seed) {
        return new Rounds(SIZE * (long) Math.floorMod(seed, OFFSETS));
    }

    public static int positionOf(long number) {
        return (int) (number % SIZE);
    }

    /** Returns the first number of a round that is not below this one. */
    public long from(long number) {
        long round = Math.max(2, number / DISTANCE);
        long first = round * DISTANCE + offset;
        return number < first + SIZE ? Math.max(first, number) : first + DISTANCE;
    }

    /** Returns the first number of the round that follows all that an earlier run may have left in these places. */
    public long after(Collection<Place> places) {
        return after(places.stream()
                .flatMap(place -> place.effects().stream())
                .flatMap(effect -> effect.fields().values().stream().flatMap(List::stream))
                .flatMap(value -> OutputFormat.allNumbers(value).stream())
                .mapToLong(Long::longValue));
    }

    /** Returns the first number of the round that follows all of these that may be inputs. */
    public long after(LongStream numbers) {
        return numbers.filter(number -> number < FAR && from(number) == number)
                .map(number -> from(number - positionOf(number) + SIZE))
                .max()
                .orElse(0);
    }
}
