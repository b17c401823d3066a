package io.tidemark.broker.simulation;

import io.tidemark.broker.simulation.world.Feature;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What determines a run. Its text is the seed and each feature after a plus sign, as in {@code 42+COMPACTION+DELETION}.
 *
 * @param seed the seed
 * @param features the features, whichever the seed draws
 */
public record RunName(long seed, Set<Feature> features) {
    /** Returns the run with the features that a seed draws. */
    static RunName drawnBy(long seed) {
        return new RunName(seed, Feature.drawnBy(seed));
    }

    public static RunName parse(String text) {
        String[] parts = text.split("\\+", -1);
        try {
            return new RunName(
                    Long.parseLong(parts[0]),
                    Stream.of(parts).skip(1).map(Feature::valueOf).collect(Collectors.toSet()));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "There is no run [" + text + "]; expected a seed, and after plus signs any of "
                            + List.of(Feature.values()),
                    e);
        }
    }

    @Override
    public String toString() {
        return seed + features.stream().sorted().map(feature -> "+" + feature).collect(Collectors.joining());
    }
}
