package io.tidemark.chaos.internal.numbered.twins;

import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.internal.content.secrets.SecretRule;
import io.tidemark.internal.support.html.Html;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The values that the first input of a round writes to a table, and that the rest of the round overwrites. Their loss shows only
 * while that input is alone.
 *
 * @param afterSingle the rows after that input, with only the fields that it changes, and without its ids
 * @param afterRound the same rows after a whole round, if they are always the same
 */
record LastValues(Place place, List<Effect> afterSingle, List<Effect> afterRound) {
    private static final int LONGEST_VALUE = 80;

    /** Returns true if a table is written, does not grow, and has fields in which whole rounds show no loss of their first input. */
    static boolean mayBeIn(Place place, Optional<Rule> rule, Baseline baseline, Allowances allowances) {
        return place.kind() == Place.Kind.TABLE
                && baseline.writesTo(place)
                && !baseline.restless().contains(place.name())
                && new Doubts(place).ofPlace().isEmpty()
                && baseline.statesOf(place).stream().allMatch(state -> state.size() == place.size())
                && isOrdered(baseline)
                && ((place.effects().isEmpty() && place.size() > 0)
                        || !fieldsOf(place, rule, baseline, allowances).isEmpty());
    }

    /** Returns true if each round leaves a field as it was. A row of a large table shows only once it was seen to change. */
    static boolean isSteady(Place place, String field, Baseline baseline) {
        Function<Place, Set<String>> cells = state -> state.effects().stream()
                .map(row -> row.key() + " " + row.valuesAt(field))
                .collect(Collectors.toSet());
        return (place.old().count() == 0 || place.effects().size() <= Rounds.SIZE)
                && baseline.statesOf(place).stream().map(cells).allMatch(cells.apply(place)::containsAll);
    }

    /** Inputs in different partitions may overwrite each other in any order. */
    private static boolean isOrdered(Baseline baseline) {
        return baseline.twins().stream()
                .allMatch(same -> same.stream()
                                .map(twin -> String.valueOf(twin.input().partition()))
                                .distinct()
                                .count()
                        == 1);
    }

    private static List<String> fieldsOf(Place place, Optional<Rule> rule, Baseline baseline, Allowances allowances) {
        Evidence evidence = new Evidence(place, baseline, allowances);
        return rule
                .flatMap(Rule::inputs)
                .map(inputs -> inputs.twinOf(baseline.samples().getFirst())
                                .filter(twin -> !twin.effects().isEmpty())
                                .isPresent()
                        ? List.<String>of()
                        : inputs.contents().with(Contents.Role.CONTENT))
                .orElseGet(() -> place.paths().stream()
                        .filter(field -> isSteady(place, field, baseline)
                                && evidence.about(field).isEmpty())
                        .toList())
                .stream()
                .filter(field -> !place.effects().stream()
                        .allMatch(row -> row.valuesAt(field).equals(List.of(row.key()))))
                .toList();
    }

    /** Returns nothing unless each single input of the baseline has made the same changes, and the rest of its round has undone them. */
    static Optional<LastValues> learn(
            Place place, Optional<Rule> rule, Baseline baseline, Ids ids, Allowances allowances) {
        if (baseline.singles().isEmpty() || !mayBeIn(place, rule, baseline, allowances)) {
            return Optional.empty();
        }
        Snapshot alone = baseline.singles().getFirst().alone();
        long number = lastOf(alone).number();
        List<String> fields = fieldsOf(place, rule, baseline, allowances).stream()
                .filter(field -> {
                    Set<Set<Effect>> changes = baseline.singles().stream()
                            .map(single -> changesOf(single, baseline, place, List.of(field), ids))
                            .collect(Collectors.toSet());
                    return changes.size() == 1 && !changes.contains(Set.<Effect>of());
                })
                .toList();
        List<Effect> afterSingle = List.copyOf(changesOf(baseline.singles().getFirst(), baseline, place, fields, ids));
        Set<Effect> afterRound =
                rowsOf(baseline.singles().getFirst().completed().stateOf(place), fields, ids, number);
        afterRound.removeAll(rowsOf(alone.stateOf(place), fields, ids, number));
        afterRound.removeIf(
                row -> afterSingle.stream().noneMatch(changed -> changed.key().equals(row.key())));
        baseline.singles()
                .forEach(
                        single -> afterRound.retainAll(rowsOf(single.completed().stateOf(place), fields, ids, number)));
        return fields.isEmpty() || afterSingle.isEmpty()
                ? Optional.empty()
                : Optional.of(new LastValues(place, afterSingle, List.copyOf(afterRound)));
    }

    private static Set<Effect> changesOf(
            Baseline.Single single, Baseline baseline, Place place, List<String> fields, Ids ids) {
        long number = lastOf(single.alone()).number();
        Set<Effect> rows = rowsOf(single.alone().stateOf(place), fields, ids, number);
        rows.removeAll(rowsOf(baseline.last().stateOf(place), fields, ids, number));

        baseline.singles().forEach(any -> rows.removeAll(rowsOf(any.completed().stateOf(place), fields, ids, number)));
        return rows;
    }

    private static Set<Effect> rowsOf(Place place, Collection<String> fields, Ids ids, long number) {
        return place.effects().stream()
                .map(row -> {
                    Map<String, List<String>> values = new TreeMap<>();
                    fields.forEach(field -> values.put(field, ids.masked(row.valuesAt(field), number)));
                    return new Effect(row.key(), values, row.where());
                })
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static Sample lastOf(Snapshot snapshot) {
        return snapshot.samples().get(snapshot.samples().size() - 1);
    }

    /** Returns the first input of a round, if no other one has followed it. */
    static Optional<Sample> singleIn(Snapshot now) {
        return now.samples().size() % Rounds.SIZE == 1
                ? Optional.of(lastOf(now)).filter(Sample::isDue)
                : Optional.empty();
    }

    /** Returns true unless the second input of a round was seen to change another row than the first. */
    boolean mayHaveCollapsed(Baseline baseline, Ids ids) {
        return baseline.singles().stream().noneMatch(single -> {
            long number = lastOf(single.alone()).number();
            Set<Effect> first = rowsOf(single.alone().stateOf(place), fields(), ids, number);
            return single.second()
                    .map(second -> rowsOf(second.stateOf(place), fields(), ids, number))
                    .filter(rows -> rows.containsAll(afterSingle) && !rows.equals(first))
                    .isPresent();
        });
    }

    Set<String> fields() {
        return afterSingle.getFirst().fields().keySet();
    }

    Optional<Deviation> compareSingle(Snapshot now, Sample single, Ids ids) {
        return difference(afterSingle, now, ids)
                .map(found -> new Deviation(
                        Damage.LOST,
                        now.stateOf(place),
                        single.input(),
                        "",
                        "",
                        "did not leave its value: " + found.subject() + " " + found.what(),
                        List.of(),
                        true,
                        false,
                        found.doubt()));
    }

    Optional<Deviation> compareRound(Snapshot now, Ids ids) {
        return difference(afterRound, now, ids);
    }

    private Optional<Deviation> difference(List<Effect> usual, Snapshot now, Ids ids) {
        long number = lastOf(now).number();
        Set<Effect> rows = rowsOf(now.stateOf(place), fields(), ids, number);
        return usual.stream()
                .filter(row -> now.places().containsKey(place.name()) && !rows.contains(row))
                .findFirst()
                .map(wanted -> {
                    Optional<Effect> found = rows.stream()
                            .filter(row -> !row.key().isEmpty() && row.key().equals(wanted.key()))
                            .findFirst();
                    String field = fields().stream()
                            .filter(one -> found.isEmpty()
                                    || !found.get().valuesAt(one).equals(wanted.valuesAt(one)))
                            .min(Comparator.comparing(Doubts::isBookkeeping))
                            .orElseThrow();
                    Gauge cell = new Gauge(field, wanted.key().isEmpty() ? null : wanted.key());
                    String what = cell.isSecret() || SecretRule.hidesUnder(place.name())
                            ? "differs"
                            : found.map(row -> "is " + shown(row, field, number) + " instead of ")
                                            .orElse("lacks ")
                                    + shown(wanted, field, number);
                    boolean hasSign = fields().size() > 1 && Doubts.isBookkeeping(field);
                    return Deviation.ofTotal(Damage.WRONG_VALUE, now.stateOf(place), cell, what)
                            .with(hasSign ? new Doubts(place).ofValue(field, true, true) : null);
                });
    }

    private static String shown(Effect row, String field, long number) {
        return Html.shortened(row.valuesAt(field).toString().replace("<n>", Long.toString(number)), LONGEST_VALUE);
    }
}
