package io.tidemark.chaos.internal.numbered.twins;

import io.tidemark.chaos.internal.engine.effects.Place;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The numbers of the input. Twins leave the same remainder for all divisors up to 10 and for 1,000, so a test that computes a key
 * or an amount from a remainder gives them the same one. The first 17,000 numbers all have {@link #DIGITS} digits,
 * so that none is a count or an id by chance.
 *
 * @param offset where a round begins within its distance to the next one
 */
public record Rounds(long offset) {
    /** Pairs and other small groups of numbers fit into a round whole. */
    public static final int SIZE = 12;

    public static final int DIGITS = 8;

    private static final Pattern NUMBER = Pattern.compile("(?<![0-9])0*+([0-9]{6,18})(?![0-9])");
    private static final Pattern FILLED_UP =
            Pattern.compile("(?<![0-9])1(?:0*+(?=[0-9]{8})|0{4,}+)([0-9]{6,8})(?![0-9])");
    private static final long LEAST = 10_017_000;

    private static final long DISTANCE = 63_000;
    private static final int OFFSETS = 80;
    private static final long FAR = 1_000_000_000;

    public static Rounds ofSeed(long seed) {
        return new Rounds(SIZE * (long) Math.floorMod(seed, OFFSETS));
    }

    /** Returns the numbers in a text that may be those of inputs, also where zeros, or a 1 and zeros, fill them up to the length of an id. */
    public static List<Long> numbersIn(String text) {
        return Stream.of(NUMBER, FILLED_UP)
                .flatMap(form -> form.matcher(text).results())
                .map(found -> Long.valueOf(found.group(1)))
                .toList();
    }

    /** Returns the first number that follows so many inputs. */
    public long afterInputs(long count) {
        return from(0) + (count + SIZE - 1) / SIZE * DISTANCE;
    }

    public static int positionOf(long number) {
        return (int) (number % SIZE);
    }

    /** Returns the first number of a round that is not below this one. */
    public long from(long number) {
        long round = Math.max(LEAST, number) / DISTANCE;
        long first = round * DISTANCE + offset;
        return number < first + SIZE ? Math.max(first, number) : first + DISTANCE;
    }

    /** Returns the first number of the round that follows all that an earlier run may have left in these places. */
    public long after(Collection<Place> places) {
        return after(places.stream()
                .flatMap(place -> place.effects().stream())
                .flatMap(effect -> effect.fields().values().stream().flatMap(List::stream))
                .flatMap(value -> numbersIn(value).stream())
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
