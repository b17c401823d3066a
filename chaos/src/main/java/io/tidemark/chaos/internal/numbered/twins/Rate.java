package io.tidemark.chaos.internal.numbered.twins;

import io.tidemark.chaos.internal.engine.effects.Place;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How much an input adds to a gauge, on the average of a round.
 *
 * @param feature the field of the input by which the factor is multiplied; empty for none
 * @param isExact false if undisturbed input only comes close to it, as a fee does that is rounded for each input
 */
record Rate(String feature, double factor, boolean isExact) {
    /** The share of a round's change by which a rate that is not exact, or a floating-point number, may be off. */
    private static final double TOLERANCE = 1e-3;

    /** Each input may round a number a few times, and so has each input from which the factor was learned. */
    private static final int ROUNDINGS_OF_AN_INPUT = 4;

    /** Returns the rule by which each batch has changed a gauge, if there is one. */
    static Optional<Rate> learn(Gauge gauge, Place place, Baseline baseline) {
        List<Place> states = baseline.statesOf(place);
        double[] values = states.stream().mapToDouble(gauge::read).toArray();
        double rounding = gauge.rounding(states);
        List<Sample> first = baseline.batch(1);
        return Stream.concat(
                        Stream.of(""),
                        gauge.field().isEmpty() ? Stream.empty() : first.getFirst().fields().keySet().stream())
                .flatMap(feature -> Stream.of(true, false)
                        .map(isExact -> new Rate(
                                feature, (values[1] - values[0]) / new Rate(feature, 1, true).of(first), isExact)))
                .filter(one -> one.factor() != 0 && Double.isFinite(one.factor()))
                .sorted(Comparator.comparing(one -> !one.isExact()))
                .filter(one -> baseline.batches()
                        .allMatch(batch ->
                                one.explains(values[batch] - values[batch - 1], baseline.batch(batch), rounding)))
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

    /** @param rounding what one write of the number may lose */
    boolean explains(double change, List<Sample> samples, double rounding) {
        double expected = of(samples);
        int inputs = Math.max(Rounds.SIZE, samples.size());
        double tolerance = TOLERANCE * Math.abs(expected) * Rounds.SIZE / inputs;
        return Math.abs(change - expected)
                <= (isExact ? Math.min(tolerance, rounding * ROUNDINGS_OF_AN_INPUT * inputs) : tolerance) + 1e-9;
    }
}
