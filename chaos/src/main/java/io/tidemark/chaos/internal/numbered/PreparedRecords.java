package io.tidemark.chaos.internal.numbered;

import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.Place;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Tells the records of the test's set-up from those of an application that sends past the proxy. A record that names an input before
 * that input is sent is the test's. The set-up need not wait for its sends, so each input may have as many records as any has had early.
 */
final class PreparedRecords {
    /** The number of records in each topic, by the first input that was not sent yet. */
    private final NavigableMap<Long, Map<String, Integer>> sizes = new TreeMap<>();

    /** Notes what the topics have before the inputs from this number on are sent. */
    void beforeInput(long number, List<Place> topics) {
        sizes.put(
                number,
                topics.stream()
                        .collect(Collectors.toMap(
                                Place::name, topic -> topic.effects().size())));
    }

    /**
     * Returns true if a topic has more records for an input than the set-up explains.
     *
     * @param inputsOf returns the numbers of the inputs that a record names
     */
    boolean hasOthers(Place topic, Function<Effect, Set<Long>> inputsOf) {
        Map<Long, Integer> all = new HashMap<>();
        int mostEarly = 0;
        for (int index = 0; index < topic.effects().size(); index++) {
            for (long number : inputsOf.apply(topic.effects().get(index))) {
                int count = all.merge(number, 1, Integer::sum);
                if (index < sizeBefore(number, topic)) {
                    mostEarly = Math.max(mostEarly, count);
                }
            }
        }
        return all.values().stream().mapToInt(count -> count).max().orElse(0) > mostEarly;
    }

    private int sizeBefore(long number, Place topic) {
        Map.Entry<Long, Map<String, Integer>> last = sizes.floorEntry(number);
        return last == null ? 0 : last.getValue().getOrDefault(topic.name(), 0);
    }
}
