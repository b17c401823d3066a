package io.tidemark.chaos.judge.effects;

import io.tidemark.chaos.judge.report.Damage;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A field whose value is that of an earlier effect plus an amount of its own input, such as the balance after a booking. Its values
 * form a chain for each account, in whichever order the inputs were processed. An amount that is added twice, or never, breaks a
 * chain. That also shows after faults at which nothing was read before and after the second delivery.
 *
 * @param feature the field of the input that has the amount
 * @param sign 1 if the amount is added, and -1 if it is subtracted
 */
record RunningSum(PerInput inputs, String field, String feature, int sign) {
    /** Returns the running sums among the fields that nothing else compares. */
    static List<RunningSum> learn(Rule rule, Baseline baseline) {
        return rule.inputs().filter(inputs -> !inputs.isOverwritten()).stream()
                .flatMap(inputs -> rule.uncompared().stream()
                        .flatMap(field -> baseline.samples().get(0).fields().keySet().stream()
                                .flatMap(feature -> Stream.of(
                                        new RunningSum(inputs, field, feature, 1),
                                        new RunningSum(inputs, field, feature, -1)))
                                .filter(sum -> sum.explains(rule.place(), baseline))
                                .limit(1)))
                .toList();
    }

    /** A sequence also grows by 1, and may have gaps. */
    private boolean explains(Place place, Baseline baseline) {
        List<Optional<BigDecimal>> amounts =
                baseline.samples().stream().map(this::amountOf).toList();
        if (amounts.stream().anyMatch(Optional::isEmpty)
                || amounts.stream()
                        .flatMap(Optional::stream)
                        .allMatch(amount -> amount.abs().compareTo(BigDecimal.ONE) <= 0)) {
            return false;
        }
        List<Integer> chains = baseline.snapshots().stream()
                .skip(1)
                .map(snapshot -> chains(snapshot, place))
                .distinct()
                .toList();
        return chains.size() == 1 && chains.get(0) > 0 && chains.get(0) <= Rounds.SIZE;
    }

    private Optional<BigDecimal> amountOf(Sample sample) {
        return numberIn(sample.fields().getOrDefault(feature, List.of()))
                .map(amount -> sign < 0 ? amount.negate() : amount);
    }

    private static Optional<BigDecimal> numberIn(List<String> values) {
        return values.size() == 1 && Gauge.isNumber(values.get(0))
                ? Optional.of(new BigDecimal(values.get(0)))
                : Optional.empty();
    }

    /** Returns how many values continue no other one. */
    private int chains(Snapshot snapshot, Place place) {
        Map<Long, List<Effect>> effects = inputs.byInput(snapshot.stateOf(place));
        Map<BigDecimal, Integer> continued = new HashMap<>();
        for (Sample sample : snapshot.samples()) {
            amountOf(sample).ifPresent(amount -> effects.getOrDefault(sample.number(), List.of()).stream()
                    .flatMap(effect -> numberIn(effect.valuesAt(field)).stream())
                    .distinct()
                    .forEach(value -> {
                        continued.merge(value.subtract(amount).stripTrailingZeros(), 1, Integer::sum);
                        continued.merge(value.stripTrailingZeros(), -1, Integer::sum);
                    }));
        }
        return continued.values().stream().mapToInt(count -> Math.max(0, count)).sum();
    }

    /** Returns a deviation if a chain has broken between two snapshots. */
    Optional<Deviation> compare(Snapshot before, Snapshot now, Place place) {
        if (chains(now, place) <= chains(before, place)) {
            return Optional.empty();
        }
        return Optional.of(new Deviation(
                Damage.WRONG_VALUE,
                place,
                null,
                field,
                place.name() + "." + field,
                "has a value that is not an earlier one " + (sign < 0 ? "minus" : "plus") + " the " + feature
                        + " of its input, as each value is without a fault",
                List.of(),
                false,
                false,
                new Doubts(place).ofValue(field, Totals.hasDoubtfulName(field), true)));
    }
}
