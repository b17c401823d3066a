package io.tidemark.chaos.judge.effects;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How much an input adds to a gauge, on the average of a round.
 *
 * @param feature the field of the input by which the factor is multiplied; empty for none
 */
record Rate(String feature, double factor) {
    /** A column of floats loses digits as it grows. */
    private static final double TOLERANCE = 1e-3;

    /** Returns the rule by which each batch has changed a gauge, if there is one. */
    static Optional<Rate> learn(Gauge gauge, Place place, Baseline baseline) {
        double[] values =
                baseline.statesOf(place).stream().mapToDouble(gauge::read).toArray();
        List<Sample> first = baseline.batch(1);
        return Stream.concat(
                        Stream.of(""),
                        gauge.field().isEmpty() ? Stream.empty() : first.get(0).fields().keySet().stream())
                .map(feature -> new Rate(feature, (values[1] - values[0]) / new Rate(feature, 1).of(first)))
                .filter(one -> one.factor() != 0 && Double.isFinite(one.factor()))
                .filter(one -> baseline.batches()
                        .allMatch(batch -> one.explains(values[batch] - values[batch - 1], baseline.batch(batch))))
                .findFirst();
    }

    double of(List<Sample> samples) {
        return factor
                * (feature.isEmpty()
                        ? samples.size()
                        : samples.stream()
                                .flatMap(sample -> sample.fields().getOrDefault(feature, List.of()).stream())
                                .filter(Gauge::isNumber)
                                .mapToDouble(Double::parseDouble)
                                .sum());
    }

    boolean explains(double change, List<Sample> samples) {
        double expected = of(samples);
        return Math.abs(change - expected)
                <= TOLERANCE * Math.abs(expected) * Rounds.SIZE / Math.max(Rounds.SIZE, samples.size()) + 1e-9;
    }
}
