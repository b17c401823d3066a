package io.tidemark.chaos.internal.numbered.recording;

import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.numbered.twins.Snapshot;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How many effects a batch of input has added.
 *
 * @param effects by the name of each place that has changed
 */
record Growth(int inputs, Map<String, Integer> effects) {
    static final Growth UNKNOWN = new Growth(0, Map.of());

    static Growth between(Snapshot before, Snapshot now, Set<String> changed) {
        return new Growth(
                now.samples().size() - before.samples().size(),
                changed.stream()
                        .collect(Collectors.toMap(name -> name, name -> sizeOf(name, now) - sizeOf(name, before))));
    }

    private static int sizeOf(String name, Snapshot snapshot) {
        Place place = snapshot.places().get(name);
        return place == null ? 0 : place.effects().size();
    }

    /** Returns true if both have as many new effects for each input, in the same places. Rows that are only updated cannot be counted. */
    boolean repeats(Growth earlier) {
        return inputs > 0
                && !effects.isEmpty()
                && effects.keySet().equals(earlier.effects.keySet())
                && effects.entrySet().stream()
                        .allMatch(added -> added.getValue() >= inputs
                                && added.getValue() * earlier.inputs
                                        == earlier.effects.getOrDefault(added.getKey(), 0) * inputs);
    }
}
