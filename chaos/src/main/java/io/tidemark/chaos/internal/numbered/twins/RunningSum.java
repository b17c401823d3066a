package io.tidemark.chaos.internal.numbered.twins;

import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.result.Damage;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A field whose value is that of an earlier effect plus an amount of its own input, such as the balance after a booking. Its values
 * form a chain for each account, in whichever order the inputs were processed. An amount that is added twice, or never, breaks a
 * chain. That also shows after faults at which nothing was read before and after the second delivery.
 *
 * @param feature the field of the input that has the amount
 * @param sign 1 if the amount is added, and -1 if it is subtracted
 * @param account the field of the input that tells the chains apart; empty if none does. Without it, the end of one chain may by
 *     chance fill the gap in another
 */
record RunningSum(PerInput inputs, String field, String feature, int sign, String account) {
    /**
     * Returns the running sums among the fields that nothing else compares.
     *
     * @param all the rules of all places
     */
    static List<RunningSum> learn(Rule rule, Collection<Rule> all, Baseline baseline) {
        return rule.inputs().filter(inputs -> !inputs.isOverwritten()).stream()
                .flatMap(inputs -> rule.uncompared().stream()
                        .filter(field -> rule.place().effects().stream()
                                .anyMatch(effect ->
                                        numberIn(effect.valuesAt(field)).isPresent()))
                        .flatMap(field -> candidates(inputs, field, baseline).stream()
                                .filter(sum -> sum.explains(rule.place(), baseline))
                                .filter(sum -> !sum.isSequence(rule.place(), baseline.last()))
                                .filter(sum -> !sum.isKey(rule.place(), all, baseline.last()))
                                .limit(1)))
                .toList();
    }

    /** Returns those with the most accounts first. */
    private static List<RunningSum> candidates(PerInput inputs, String field, Baseline baseline) {
        List<Sample> samples = baseline.samples();
        Set<String> paths = samples.getFirst().fields().keySet();
        ToLongFunction<String> values = path -> samples.stream()
                .map(sample -> valuesAt(path, sample))
                .distinct()
                .count();
        List<String> amounts =
                paths.stream().filter(path -> isAmount(path, samples)).toList();
        return Stream.concat(
                        paths.stream()
                                .filter(path ->
                                        values.applyAsLong(path) > 1 && values.applyAsLong(path) <= Rounds.SIZE),
                        Stream.of(""))
                .sorted(Comparator.comparingLong(values).reversed())
                .flatMap(account -> amounts.stream()
                        .flatMap(amount ->
                                Stream.of(1, -1).map(sign -> new RunningSum(inputs, field, amount, sign, account))))
                .toList();
    }

    /** A sequence also grows by 1, and may have gaps. */
    private static boolean isAmount(String path, List<Sample> samples) {
        List<Optional<BigDecimal>> numbers =
                samples.stream().map(sample -> numberIn(valuesAt(path, sample))).toList();
        return numbers.stream().allMatch(Optional::isPresent)
                && numbers.stream()
                        .flatMap(Optional::stream)
                        .anyMatch(number -> number.abs().compareTo(BigDecimal.ONE) > 0);
    }

    private static List<String> valuesAt(String path, Sample sample) {
        return sample.fields().getOrDefault(path, List.of());
    }

    private boolean explains(Place place, Baseline baseline) {
        int chains = chains(baseline.last(), place);
        return chains > 0
                && chains <= Rounds.SIZE
                && baseline.snapshots().stream().skip(1).allMatch(snapshot -> chains(snapshot, place) == chains);
    }

    /**
     * Returns true if a fixed increment other than the amount explains the values with no more chains. The numbers 1, 2, 3, 4 are also
     * two chains of the amount 2, which a gap in their sequence would break.
     */
    private boolean isSequence(Place place, Snapshot snapshot) {
        List<BigDecimal> values = valuesByInput(place, snapshot).values().stream()
                .flatMap(List::stream)
                .sorted()
                .toList();
        List<BigDecimal> gaps = IntStream.range(1, values.size())
                .mapToObj(index -> values.get(index).subtract(values.get(index - 1)))
                .toList();
        BigDecimal increment = gaps.stream().min(Comparator.naturalOrder()).orElse(BigDecimal.ZERO);
        return increment.signum() > 0
                && amountsIn(snapshot).stream().anyMatch(amount -> amount.abs().compareTo(increment) != 0)
                && gaps.stream().filter(gap -> gap.compareTo(increment) > 0).count() < chains(snapshot, place);
    }

    /** Returns true if all inputs have one amount, which proves no sum, and each value is a key of a row of its input. */
    private boolean isKey(Place place, Collection<Rule> all, Snapshot snapshot) {
        Map<Long, List<BigDecimal>> values = valuesByInput(place, snapshot);
        return amountsIn(snapshot).size() == 1
                && all.stream()
                        .filter(rule -> rule.place().kind() == Place.Kind.TABLE)
                        .anyMatch(table -> table.inputs().stream()
                                .map(ofTable -> ofTable.byInput(snapshot.stateOf(table.place())))
                                .anyMatch(rows -> values.entrySet().stream()
                                        .allMatch(
                                                own -> keysOf(rows.getOrDefault(own.getKey(), List.of()), table.place())
                                                        .containsAll(own.getValue()))));
    }

    /** Returns the numbers in the primary key of these rows, and those that the database has generated. */
    private static Set<BigDecimal> keysOf(List<Effect> rows, Place table) {
        return rows.stream()
                .flatMap(row -> Stream.concat(
                        Stream.of(row.key().split(" ", -1)).map(List::of),
                        table.generated().stream().map(row::valuesAt)))
                .flatMap(key -> numberIn(key).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Set<BigDecimal> amountsIn(Snapshot snapshot) {
        return snapshot.samples().stream()
                .flatMap(sample -> amountOf(sample).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the different values of each input, by its number. */
    private Map<Long, List<BigDecimal>> valuesByInput(Place place, Snapshot snapshot) {
        return inputs.byInput(snapshot.stateOf(place)).entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        own -> own.getValue().stream()
                                .flatMap(effect -> numberIn(effect.valuesAt(field)).stream())
                                .distinct()
                                .toList()));
    }

    private Optional<BigDecimal> amountOf(Sample sample) {
        return numberIn(valuesAt(feature, sample)).map(amount -> sign < 0 ? amount.negate() : amount);
    }

    private static Optional<BigDecimal> numberIn(List<String> values) {
        return values.size() == 1 && Gauge.isNumber(values.getFirst())
                ? Optional.of(new BigDecimal(values.getFirst()))
                : Optional.empty();
    }

    /** Returns how many values continue no other one. */
    private int chains(Snapshot snapshot, Place place) {
        Map<Long, List<BigDecimal>> values = valuesByInput(place, snapshot);
        Map<List<Object>, Integer> continued = new HashMap<>();
        for (Sample sample : snapshot.samples()) {
            amountOf(sample)
                    .ifPresent(amount -> values.getOrDefault(sample.number(), List.of())
                            .forEach(value -> {
                                continued.merge(
                                        List.of(
                                                valuesAt(account, sample),
                                                value.subtract(amount).stripTrailingZeros()),
                                        1,
                                        Integer::sum);
                                continued.merge(
                                        List.of(valuesAt(account, sample), value.stripTrailingZeros()),
                                        -1,
                                        Integer::sum);
                            }));
        }
        return continued.values().stream().mapToInt(count -> Math.max(0, count)).sum();
    }

    /** Returns a deviation if a chain has broken between two snapshots. */
    Optional<Deviation> compare(Snapshot before, Snapshot now, Place place) {
        if (chains(now, place) <= chains(before, place)) {
            return Optional.empty();
        }
        String what = "has a value that is not an earlier one " + (sign < 0 ? "minus" : "plus") + " the " + feature
                + " of its input, as each value is without a fault";
        return Optional.of(Deviation.ofTotal(Damage.WRONG_VALUE, place, new Gauge(field, null), what)
                .with(new Doubts(place).ofValue(field, Totals.hasDoubtfulName(field), true)));
    }
}
