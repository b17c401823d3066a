package io.tidemark.chaos.internal.numbered.twins;

import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.internal.content.fields.Times;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What undisturbed input leaves in one place. It may be empty.
 *
 * @param place as it was at the end of the baseline
 * @param perInput null if the effects do not name their input
 * @param unlinked counts the effects that name no input beside those that do; null if there are none
 * @param windows null unless the effects are results of windows that may repeat, and whose repeats can be recognized
 * @param uncompared the fields that change, and that neither twins nor totals nor evidence account for
 */
record Rule(
        Place place,
        @Nullable PerInput perInput,
        Totals totals,
        @Nullable Totals unlinked,
        @Nullable WindowResults windows,
        Set<String> uncompared) {
    static Rule learn(Place place, Baseline baseline, Ids ids, Allowances allowances) {
        List<String> links = ids.links(
                baseline.statesOf(place).stream()
                        .flatMap(state -> state.effects().stream())
                        .toList(),
                baseline.numbers());
        PerInput perInput = links.isEmpty()
                ? null
                : PerInput.learn(place, links, baseline, ids, allowances).orElse(null);
        Set<String> fields = new TreeSet<>(
                perInput == null ? place.paths() : perInput.contents().with(Contents.Role.VARYING));
        WindowResults windows = perInput == null
                ? WindowResults.learn(place, baseline, allowances).orElse(null)
                : null;
        Totals totals = new Totals(
                place,
                fields.stream().filter(field -> !links.contains(field)).toList(),
                perInput == null,
                windows != null,
                baseline,
                allowances);
        Evidence evidence = new Evidence(place, baseline, allowances);
        fields.removeAll(totals.sums());
        fields.removeIf(
                field -> !evidence.hasChanged(field) || evidence.about(field).isPresent());
        return new Rule(
                place,
                perInput,
                totals,
                perInput == null ? null : unlinked(place, perInput, baseline, allowances),
                windows,
                fields);
    }

    private static @Nullable Totals unlinked(Place place, PerInput perInput, Baseline baseline, Allowances allowances) {
        Baseline rest = baseline.with(place, perInput::unlinked);
        return perInput.isOverwritten()
                        || rest.last().stateOf(place).size()
                                <= rest.first().stateOf(place).size()
                ? null
                : new Totals(rest.last().stateOf(place), List.of(), true, false, rest, allowances);
    }

    boolean isEmpty() {
        return perInput == null && totals.isEmpty();
    }

    /** Returns true if it shows the work of the application, whatever other effects that has. */
    boolean isPrimary() {
        return !new Doubts(place).isSecondary() && (perInput != null || !totals.hasOnlyDoubtedSums());
    }

    boolean isOverwritten() {
        return perInput != null && perInput.isOverwritten();
    }

    Optional<PerInput> inputs() {
        return Optional.ofNullable(perInput);
    }

    List<Deviation> compareInputs(Place now, List<Sample> samples, Predicate<Sample> hasTwin, Times times) {
        return perInput == null ? List.of() : perInput.compare(now, samples, hasTwin, times);
    }

    List<Deviation> compareTotals(Place before, Place now, Span span, boolean allowsRepeats, Times times) {
        if (windows != null) {
            return Stream.concat(
                            new TotalsComparison(
                                            totals,
                                            windows.withoutRepeats(before),
                                            windows.withoutRepeats(now),
                                            span,
                                            allowsRepeats)
                                    .deviations().stream(),
                            windows.compareRepeats(before, now, times).stream())
                    .toList();
        }
        List<Deviation> found =
                new ArrayList<>(new TotalsComparison(totals, before, now, span, allowsRepeats).deviations());
        if (unlinked != null && perInput != null) {
            new TotalsComparison(unlinked, perInput.unlinked(before), perInput.unlinked(now), span, allowsRepeats)
                    .deviations()
                    .forEach(one -> found.add(one.with(new Doubts(now).ofSecondary(one))));
        }
        return found;
    }

    /** Returns for example {@code 12 rows for 12 inputs, found by id, with amount}. */
    String describe() {
        List<String> parts = new ArrayList<>();
        if (perInput != null) {
            List<String> compared =
                    perInput.contents().with(Contents.Role.CONTENT, Contents.Role.DOUBTED, Contents.Role.TIME);
            parts.add(place.amount(perInput.perRound()) + " for " + Rounds.SIZE + " inputs, found by "
                    + perInput.links().getFirst()
                    + (compared.isEmpty() ? "" : ", with " + String.join(", ", compared)));
        }
        if (totals.counts()) {
            parts.add("the number of effects");
        }
        if (unlinked != null && unlinked.counts()) {
            parts.add("the number of effects that name no input");
        }
        if (!totals.sums().isEmpty()) {
            parts.add("the sum of " + String.join(", ", totals.sums()));
        }
        return String.join("; ", parts);
    }
}
