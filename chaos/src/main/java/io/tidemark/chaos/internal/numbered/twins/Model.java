package io.tidemark.chaos.internal.numbered.twins;

import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.result.Coverage;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.result.Exhibit;
import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.chaos.internal.numbered.described.Observation.InputFate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What an application leaves without a fault, in each place. It depends only on its baseline. */
public final class Model {
    private final Baseline baseline;
    private final Allowances allowances;
    private final Ids ids;
    private final Twins twins;

    /** One for each place that has changed in the baseline, and not by itself. */
    private final Map<String, Rule> rules = new TreeMap<>();

    private final Map<String, List<RunningSum>> runningSums = new HashMap<>();
    private final Map<String, LastValues> lastValues = new TreeMap<>();
    private final List<SharedValue> sharedValues;
    private final boolean hasPrimary;

    public Model(Baseline baseline, Allowances allowances) {
        this.baseline = baseline;
        this.allowances = allowances;
        this.ids = new Ids(baseline.samples(), baseline.times());
        ids.add(baseline.last().samples());
        this.twins = new Twins(baseline, ids);
        baseline.last().places().values().stream()
                .filter(place ->
                        baseline.hasChanged(place) && !baseline.restless().contains(place.name()))
                .forEach(place -> rules.put(place.name(), Rule.learn(place, baseline, ids, allowances)));
        rules.values()
                .removeIf(rule -> rule.place().has(Place.Trait.UNNAMED)
                        && rule.perInput() == null
                        && (rule.isEmpty() || !disagreementsIn(rule).isEmpty()));
        rules.forEach((name, rule) -> runningSums.put(name, RunningSum.learn(rule, rules.values(), baseline)));
        // On a busy machine, a snapshot may have caught the rows of an outbox on their way.
        rules.values()
                .removeIf(rule -> rule.isEmpty()
                        && baseline.worksOff(rule.place())
                        && disagreementsIn(rule).isEmpty());
        baseline.singles().forEach(single -> ids.add(single.completed().samples()));
        baseline.singles().stream()
                .limit(1)
                .flatMap(single -> baseline.last().places().values().stream()
                        .map(place ->
                                place.old().count() > 0 ? single.completed().stateOf(place) : place))
                .flatMap(place -> LastValues.learn(place, ruleOf(place.name()), baseline, ids, allowances).stream())
                .forEach(values -> lastValues.put(values.place().name(), values));
        rules.values()
                .removeIf(rule -> rule.isEmpty()
                        && lastValues.containsKey(rule.place().name())
                        && !rule.uncompared().isEmpty()
                        && rule.uncompared().stream()
                                .allMatch(field -> LastValues.isSteady(rule.place(), field, baseline)));
        this.sharedValues = SharedValue.learn(rules.values(), baseline);
        this.hasPrimary = rules.values().stream().anyMatch(Rule::isPrimary);
    }

    /** Returns true if an input that is sent alone may show values that whole rounds overwrite. */
    public boolean mayHaveLastValues() {
        return baseline.last().places().values().stream()
                .anyMatch(place -> LastValues.mayBeIn(place, ruleOf(place.name()), baseline, allowances));
    }

    public boolean hasLastValues() {
        return !lastValues.isEmpty();
    }

    /** Returns true if whole rounds of input show next to nothing. */
    public boolean hasOnlyLastValues() {
        return hasLastValues() && main().findAny().isEmpty();
    }

    /** Gives each place that is compared its row in the table of the report. */
    public void reportPlaces(Coverage coverage) {
        Stream.concat(
                        rules.values().stream().filter(rule -> !rule.isEmpty()).map(Rule::place),
                        lastValues.values().stream().map(LastValues::place))
                .forEach(place -> coverage.compared(Target.of(place), allowances.allowsRepeats(place)));
    }

    /** Returns the effects of an input beside those of its twin, without the input record. */
    public Exhibit exhibit(Place place, Sample sample) {
        return ruleOf(place.name())
                .flatMap(Rule::inputs)
                .flatMap(inputs -> inputs.exhibit(place, sample))
                .orElse(Exhibit.NONE);
    }

    Map<String, LastValues> lastValues() {
        return Collections.unmodifiableMap(lastValues);
    }

    public Baseline baseline() {
        return baseline;
    }

    Allowances allowances() {
        return allowances;
    }

    /** Returns the finder of inputs, which knows all of this snapshot. */
    Ids ids(Snapshot now) {
        ids.add(now.samples());
        return ids;
    }

    Collection<Rule> rules() {
        return rules.values();
    }

    Optional<Rule> ruleOf(String place) {
        return Optional.ofNullable(rules.get(place));
    }

    List<RunningSum> runningSumsIn(Place place) {
        return runningSums.getOrDefault(place.name(), List.of());
    }

    /** Returns the names of the fields in other places that must have the same generated value as this one. */
    List<String> copiesOf(Place place, String path) {
        String name = place.name() + "." + path;
        return sharedValues.stream()
                .map(pair -> List.of(pair.original().name(), pair.copy().name()))
                .filter(names -> names.contains(name))
                .flatMap(names -> names.stream().filter(other -> !other.equals(name)))
                .toList();
    }

    boolean hasTwin(Sample sample) {
        return twins.hasTwin(sample);
    }

    /** Returns true if the test can allow every difference in a place, because the application has more telling effects. */
    boolean isSecondary(Place place) {
        return hasPrimary && new Doubts(place).isSecondary();
    }

    private Stream<Rule> main() {
        return rules.values().stream().filter(rule -> !rule.isEmpty() && (rule.isPrimary() || !hasPrimary));
    }

    public boolean isEmpty() {
        return !hasLastValues() && main().findAny().isEmpty();
    }

    /** Returns true if the next input of a key overwrites all that the one before has left. */
    public boolean isAllOverwritten() {
        return !isEmpty()
                && main().allMatch(rule -> rule.isOverwritten() && rule.totals().hasOnlyDoubtedSums());
    }

    /** Returns true if the next input of a key overwrites a part of what the one before has left. */
    public boolean isPartlyOverwritten() {
        return hasLastValues() ? !hasOnlyLastValues() : !isAllOverwritten() && main().anyMatch(Rule::isOverwritten);
    }

    public boolean isAggregation() {
        return hasLastValues()
                || main().anyMatch(rule -> rule.isOverwritten()
                        || rule.totals().hasAmounts()
                        || (!hasPrimary && !rule.totals().sums().isEmpty()));
    }

    public boolean hasTotals() {
        return rules.values().stream().anyMatch(rule -> !rule.totals().isEmpty());
    }

    boolean hasOverwrittenEffects() {
        return hasLastValues() || rules.values().stream().anyMatch(Rule::isOverwritten);
    }

    /** Returns true if an input has effects that cannot be traced to it for good, because they are summed up or overwritten. */
    boolean hasUntracedEffects() {
        return hasTotals() || hasOverwrittenEffects();
    }

    /** Returns true for a table that no statement names, and whose changes have not followed the input. */
    public boolean isForeign(Place place) {
        return place.has(Place.Trait.UNNAMED) && !rules.containsKey(place.name());
    }

    /** Returns true if the place did not change in the baseline. */
    boolean isNew(Place place) {
        return !isForeign(place)
                && !rules.containsKey(place.name())
                && !lastValues.containsKey(place.name())
                && !baseline.restless().contains(place.name());
    }

    /** Returns a sentence for each place or sum in which twins have different effects, by the name that leaves it out. */
    public Map<String, String> disagreements() {
        Map<String, String> all = new TreeMap<>();
        rules.values().stream()
                .filter(rule -> !isSecondary(rule.place()))
                .forEach(rule -> all.putAll(disagreementsIn(rule)));
        return all;
    }

    Map<String, String> disagreementsIn(Rule rule) {
        Place place = rule.place();
        Map<String, String> all = new TreeMap<>();
        rule.totals().unsteady().forEach((field, changes) -> all.put(place.name() + "." + field, changes));
        List<Long> growth = growthOf(place);
        if (rule.isEmpty()
                && (growth.stream().mapToLong(Long::longValue).sum() >= Rounds.SIZE
                        || place.kind() != Place.Kind.TABLE)) {
            all.put(
                    place.name(),
                    "without any fault, batches of "
                            + baseline.batches()
                                    .mapToObj(batch -> baseline.batch(batch).size())
                                    .toList()
                            + " inputs left " + growth + " effects in " + place.name()
                            + ", and inputs that are alike got different numbers of them"
                            + (place.kind() == Place.Kind.TOPIC && !allowances.allowsRepeats(place)
                                    ? ". If equal records may repeat, declare atLeastOnce()"
                                    : ""));
        }
        return all;
    }

    List<Long> growthOf(Place place) {
        List<Place> states = baseline.statesOf(place);
        return baseline.batches()
                .mapToObj(batch ->
                        states.get(batch).size() - states.get(batch - 1).size())
                .toList();
    }

    /** Returns true if more patience might give more rules, because the work may have been unfinished. */
    public boolean isUnsure() {
        return !disagreements().isEmpty()
                || rules.values().stream()
                        .filter(rule -> rule.isEmpty() && !isSecondary(rule.place()))
                        .anyMatch(rule -> !ids.links(rule.place().effects(), baseline.numbers())
                                        .isEmpty()
                                || !rule.totals().irregular().isEmpty());
    }

    /** Returns the inputs that the effects in a place name, wherever they do. */
    public Set<Long> numbersIn(Place place, Snapshot now) {
        Ids known = ids(now);
        return place.effects().stream()
                .flatMap(effect -> known.numbersIn(effect).stream())
                .collect(Collectors.toSet());
    }

    /** Returns how many records, rows and requests the run has written. */
    public int countOfEffects(Snapshot now) {
        Ids known = ids(now);
        return now.places().values().stream()
                .mapToInt(place -> {
                    // A table is first read after its first write, so only its content tells the first effects from
                    // older rows.
                    Set<Effect> first = place.kind() == Place.Kind.TABLE
                            ? new HashSet<>(baseline.first().stateOf(place).effects())
                            : Set.of();
                    return (int) place.effects().stream()
                            .filter(effect -> !first.contains(effect)
                                    || !known.numbersIn(effect).isEmpty()
                                    || (lastValues.containsKey(place.name())
                                            && lastValues.get(place.name()).afterSingle().stream()
                                                    .anyMatch(row -> row.key().equals(effect.key()))))
                            .count();
                })
                .sum();
    }

    /** Returns the inputs that have an effect. A log of attempts may also name a call that has failed. */
    public Set<Long> numbers(Snapshot now) {
        ids.add(now.samples());
        return main().filter(rule -> !new Doubts(rule.place()).mayBeLog())
                .flatMap(rule -> rule.inputs().stream()
                        .flatMap(perInput -> perInput.byInput(now.stateOf(rule.place())).keySet().stream()))
                .collect(Collectors.toSet());
    }

    /** Returns the inputs with more effects than their twins, in the places where the test allows repeats. */
    public Set<Long> allowedRepeats(Snapshot now) {
        ids.add(now.samples());
        Set<Long> numbers = new HashSet<>();
        for (Rule rule : rules.values()) {
            Place place = now.places().get(rule.place().name());
            if (place != null) {
                rule.inputs().ifPresent(inputs -> numbers.addAll(inputs.allowedRepeats(place, now.samples())));
            }
        }
        return numbers;
    }

    /** Returns how the effects of these inputs differ from those of their twins. */
    List<Deviation> compareInputs(Snapshot now, List<Sample> samples) {
        ids.add(now.samples());
        List<Deviation> found = new ArrayList<>();
        for (Rule rule : rules.values()) {
            Place place = now.places().get(rule.place().name());
            if (place != null) {
                rule.compareInputs(place, samples, twins::hasTwin, baseline.timesAt(now))
                        .forEach(one -> found.add(
                                isOfConflict(one, now) ? one.with(new Doubts(place).ofConflict()) : weighed(one)));
            }
        }
        sharedValues.forEach(pair -> found.addAll(
                pair.compare(now, samples.stream().filter(twins::hasTwin).toList())));
        LastValues.singleIn(now)
                .filter(twins::hasTwin)
                .ifPresent(single -> lastValues
                        .values()
                        .forEach(
                                values -> values.compareSingle(now, single, ids).ifPresent(found::add)));
        return found;
    }

    /** Returns true if the input between two snapshots is whole rounds of twins, for which the totals are known. */
    boolean knowsTotals(Snapshot before, Snapshot now) {
        List<Sample> recent = now.since(before);
        return recent.size() % Rounds.SIZE == 0 && recent.stream().allMatch(twins::hasTwin);
    }

    /** @param undone the inputs that were rejected or set aside */
    List<Deviation> compareTotals(Snapshot before, Snapshot now, Set<Long> undone) {
        ids.add(now.samples());
        if (!knowsTotals(before, now)) {
            return List.of();
        }
        List<Sample> recent = now.since(before).stream()
                .filter(sample -> sample.input().fate() != InputFate.ABORTED)
                .toList();
        Span span = new Span(
                recent.stream()
                        .filter(sample -> sample.isDue() && !undone.contains(sample.number()))
                        .toList(),
                recent.stream().filter(sample -> !sample.isDue()).toList(),
                recent.stream()
                        .filter(sample -> sample.isDue() && undone.contains(sample.number()))
                        .toList());
        List<Deviation> found = new ArrayList<>();
        for (Rule rule : rules.values()) {
            Place place = now.places().get(rule.place().name());
            if (place != null) {
                boolean hasConflicts = now.conflictsAt(place).size()
                        > before.conflictsAt(place).size();
                rule.compareTotals(
                                before.stateOf(place),
                                place,
                                span,
                                allowances.allowsRepeats(place),
                                baseline.timesAt(now))
                        .forEach(one -> found.add(
                                hasConflicts && !one.isFinal()
                                        ? one.with(new Doubts(place).ofConflict())
                                        : weighed(one)));
                runningSumsIn(place)
                        .forEach(sum -> sum.compare(before, now, place)
                                .ifPresent(one -> found.add(isSecondary(place) ? weighed(one) : one)));
            }
        }
        if (span.doubtful() == 0 && !span.due().isEmpty() && now.samples().size() % Rounds.SIZE == 0) {
            lastValues.values().forEach(values -> values.compareRound(now, ids).ifPresent(found::add));
        }
        return found;
    }

    private boolean isOfConflict(Deviation one, Snapshot now) {
        return one.damage() == Damage.LOST
                && now.conflictsAt(one.place()).stream()
                        .anyMatch(request -> ids.numbersIn(request).contains(one.number()));
    }

    private Deviation weighed(Deviation one) {
        if (isSecondary(one.place())) {
            return one.with(new Doubts(one.place()).ofSecondary(one));
        }
        // Without other effects, such a sum is all that a verdict can rely on.
        Doubt doubt = one.doubt();
        return !hasPrimary && doubt != null && one.input() == null && !doubt.hasSign()
                ? one.with(doubt.asNoise(false))
                : one;
    }

    /** Returns true if a place that was at rest in the baseline has since got the effects of undisturbed input. */
    boolean hasComeLate(Place place, Snapshot now) {
        Place earlier = baseline.last().stateOf(place);
        if (!isNew(place) || isSecondary(place) || earlier.hasContentOf(place)) {
            return false;
        }
        Set<Long> numbers = numbersIn(place, now);
        if (!numbers.isEmpty()) {
            return numbers.stream().filter(baseline.numbers()::contains).count() >= Ids.LEAST_HITS;
        }
        // A table is first read at its first write, and what it had before is no late effect.
        return (place.kind() != Place.Kind.TABLE
                        || baseline.last().places().containsKey(place.name())
                        || place.size() <= now.samples().size())
                && (place.size() - earlier.size() >= Rounds.SIZE
                        || Totals.haveChanged(earlier, place, baseline.times()));
    }
}
