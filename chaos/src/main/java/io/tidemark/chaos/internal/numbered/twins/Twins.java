package io.tidemark.chaos.internal.numbered.twins;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells whether an input is like the undisturbed ones at its position. The test may give a rare number other content. */
final class Twins {
    private final Ids ids;
    /** The fields that all undisturbed inputs at a position have alike. */
    private final Map<Integer, Map<String, List<String>>> usual = new HashMap<>();

    private final Map<Long, Boolean> known = new HashMap<>();

    Twins(Baseline baseline, Ids ids) {
        this.ids = ids;
        Set<String> paths = baseline.samples().stream()
                .flatMap(sample -> sample.fields().keySet().stream())
                .collect(Collectors.toCollection(HashSet::new));
        paths.removeIf(path -> baseline.samples().stream()
                        .flatMap(sample -> sample.fields().getOrDefault(path, List.of()).stream())
                        .anyMatch(baseline.times()::isTime)
                || baseline.twins().stream()
                        .anyMatch(same -> same.stream()
                                        .map(sample -> valuesAt(path, sample))
                                        .distinct()
                                        .count()
                                > 1));
        baseline.samples()
                .forEach(sample -> usual.put(
                        sample.position(),
                        paths.stream().collect(Collectors.toMap(path -> path, path -> valuesAt(path, sample)))));
    }

    private List<String> valuesAt(String path, Sample sample) {
        return ids.masked(sample.fields().getOrDefault(path, List.of()), sample.number());
    }

    boolean hasTwin(Sample sample) {
        return known.computeIfAbsent(
                sample.number(),
                number -> usual.getOrDefault(sample.position(), Map.of()).entrySet().stream()
                        .allMatch(field -> field.getValue().equals(valuesAt(field.getKey(), sample))));
    }
}
