package io.tidemark.chaos.internal.numbered.twins;

import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.result.Exhibit;
import io.tidemark.chaos.internal.numbered.described.Observation.InputFate;
import io.tidemark.internal.content.fields.Times;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the effects that name their input, in one place, with those of an undisturbed twin. */
final class PerInput {
    private final Contents contents;
    private final boolean allowsRepeats;
    private final Reading reading;

    /** The newest undisturbed input at each position, and its effects. */
    private final Map<Integer, Twin> twins = new HashMap<>();

    /** The effects of each input when they were last found right. Each look at the application compares all inputs. */
    private final Map<Long, List<Effect>> right = new HashMap<>();

    private @Nullable Comparison last;

    /** Most looks find a place as it was. */
    private record Comparison(Place place, List<Sample> samples, Times times, List<Deviation> found) {
        /** The time that has passed can only excuse a deviation. */
        boolean holdsFor(Place other, List<Sample> otherSamples, Times otherTimes) {
            return place.equals(other) && samples.equals(otherSamples) && (found.isEmpty() || times.equals(otherTimes));
        }
    }

    /** An undisturbed input with its effects. */
    record Twin(long number, List<Effect> effects) {}

    /**
     * A way to read a place.
     *
     * @param isCompacted true if only the last record of each key counts
     * @param isOverwritten true if the next input of a key replaces the effects of the one before
     * @param allowsRepeats true if effects may repeat, also without a fault, as with two relays on one outbox
     * @param isLate true if the effects of a round come with the next one
     */
    private record Reading(
            Ids ids,
            List<String> links,
            boolean isCompacted,
            boolean isOverwritten,
            boolean allowsRepeats,
            boolean isLate) {
        Map<Long, List<Effect>> byInput(Place place) {
            Map<Long, List<Effect>> effects = new HashMap<>();
            for (Effect effect : (isCompacted ? place.compacted() : place).effects()) {
                ids.numbersIn(effect, links)
                        .forEach(number -> effects.computeIfAbsent(number, first -> new ArrayList<>())
                                .add(effect));
            }
            return effects;
        }

        /** Returns the effects of each undisturbed input; nothing if twins have different numbers of them. */
        Optional<Map<Sample, List<Effect>>> learn(Place place, Baseline baseline) {
            Map<Sample, List<Effect>> learned = new LinkedHashMap<>();
            for (int batch : isOverwritten
                    ? baseline.batches().boxed().toList()
                    : List.of(baseline.snapshots().size() - 1)) {
                Snapshot snapshot = baseline.snapshots().get(batch);
                Map<Long, List<Effect>> effects = byInput(snapshot.stateOf(place));
                List<Sample> samples = snapshot.since(baseline.snapshots().getFirst());
                Set<Sample> current = Set.copyOf(current(samples));
                for (Sample sample : samples) {
                    List<Effect> own = effects.getOrDefault(sample.number(), List.of());
                    if (current.contains(sample)) {
                        learned.put(sample, allowsRepeats ? withoutRepeats(own) : own);
                    } else if (!own.isEmpty()) {
                        return Optional.empty();
                    }
                }
            }
            Map<Integer, Integer> least = new HashMap<>();
            learned.forEach((sample, own) -> least.merge(sample.position(), own.size(), Math::min));
            Predicate<Map.Entry<Sample, List<Effect>>> hasMore = one ->
                    one.getValue().size() > least.getOrDefault(one.getKey().position(), 0);
            // Repeats may differ in an id or a time.
            learned.entrySet()
                    .removeIf(hasMore.and(one ->
                            allowsRepeats && least.getOrDefault(one.getKey().position(), 0) > 0));
            return learned.entrySet().stream().noneMatch(hasMore)
                            && least.values().stream().anyMatch(count -> count > 0)
                    ? Optional.of(learned)
                    : Optional.empty();
        }

        private static List<Effect> withoutRepeats(List<Effect> effects) {
            Set<List<Object>> seen = new HashSet<>();
            return effects.stream()
                    .filter(effect -> seen.add(List.of(effect.fields(), effect.ids())))
                    .toList();
        }

        /** Returns the inputs whose effects have to be there now. */
        List<Sample> current(List<Sample> samples) {
            if (isLate) {
                List<Sample> committed = samples.stream()
                        .filter(sample -> sample.input().fate() != InputFate.ABORTED)
                        .toList();
                return committed.subList(0, Math.max(0, committed.size() / Rounds.SIZE - 1) * Rounds.SIZE);
            }
            if (!isOverwritten) {
                return samples;
            }
            Map<String, Sample> last = new LinkedHashMap<>();
            samples.stream()
                    .filter(sample -> sample.input().fate() != InputFate.ABORTED)
                    .forEach(sample -> last.put(sample.input().key(), sample));
            return List.copyOf(last.values());
        }
    }

    private PerInput(
            Place place, Reading reading, Map<Sample, List<Effect>> learned, Baseline baseline, Allowances allowances) {
        this.allowsRepeats = allowances.allowsRepeats(place);
        this.reading = reading;

        learned.forEach((sample, effects) -> twins.put(sample.position(), new Twin(sample.number(), effects)));

        boolean isShared = learned.values().stream().flatMap(List::stream).anyMatch(this::isShared);
        this.contents = new Contents(place, learned, isShared, reading.ids(), baseline, allowances);
    }

    /** Returns nothing if twins disagree, however the place is read. */
    static Optional<PerInput> learn(
            Place place, List<String> links, Baseline baseline, Ids ids, Allowances allowances) {
        return learn(place, links, baseline, ids, allowances, allowances.allowsRepeats(place))
                // Its repeats are still deviations, about which the test is asked.
                .or(() -> new Doubts(place).mayBeLog()
                        ? learn(place, links, baseline, ids, allowances, true)
                        : Optional.empty());
    }

    private static Optional<PerInput> learn(
            Place place, List<String> links, Baseline baseline, Ids ids, Allowances allowances, boolean repeats) {
        Reading whole = new Reading(ids, links, false, false, repeats, false);
        // A cache drops records of a key, and an aggregate names an input again. Neither writes the record of one input
        // twice.
        boolean mayBeCompacted = whole.byInput(place).values().stream()
                .allMatch(own -> own.size() == 1
                        || own.stream()
                                .anyMatch(effect -> ids.numbersIn(effect, links).size() > 1));
        return Stream.of(
                        whole,
                        new Reading(ids, links, true, false, repeats, false),
                        new Reading(ids, links, true, true, repeats, false),
                        new Reading(ids, links, false, false, repeats, true))
                .filter(reading -> !reading.isLate() || allowances.hasWindows())
                .filter(reading -> !reading.isCompacted() || mayBeCompacted || place.kind() == Place.Kind.TABLE)
                .flatMap(reading -> reading
                        .learn(place, baseline)
                        .map(learned -> new PerInput(place, reading, learned, baseline, allowances))
                        .stream())
                .findFirst();
    }

    boolean isShared(Effect effect) {
        return reading.ids().numbersIn(effect, reading.links()).size() > 1;
    }

    Contents contents() {
        return contents;
    }

    boolean isOverwritten() {
        return reading.isOverwritten();
    }

    /** Returns true if the test allows equal effects to come again. */
    boolean allowsRepeats() {
        return allowsRepeats;
    }

    List<Long> allowedRepeats(Place place, List<Sample> samples) {
        if (!allowsRepeats || isOverwritten()) {
            return List.of();
        }
        Map<Long, List<Effect>> effects = byInput(place);
        return samples.stream()
                .filter(sample -> twinOf(sample)
                        .filter(twin -> !twin.effects().isEmpty()
                                && effects.getOrDefault(sample.number(), List.of()).stream()
                                                .filter(effect -> !isShared(effect))
                                                .count()
                                        > twin.effects().size())
                        .isPresent())
                .map(Sample::number)
                .toList();
    }

    /** Returns true if later work may change an effect that is there. */
    boolean mayBeUpdated(Place place) {
        return place.kind() == Place.Kind.TABLE || reading.isCompacted();
    }

    List<String> links() {
        return reading.links();
    }

    Map<Long, List<Effect>> byInput(Place place) {
        return reading.byInput(place);
    }

    /** Returns the part of a place that names no input. */
    Place unlinked(Place place) {
        return place.emptied()
                .with(place.effects().stream()
                        .filter(effect ->
                                reading.ids().numbersIn(effect, reading.links()).isEmpty())
                        .toList());
    }

    /** Returns the undisturbed input that is like this one. */
    Optional<Twin> twinOf(Sample sample) {
        return Optional.ofNullable(twins.get(sample.position()));
    }

    /** Returns true if an input must have an effect here now: its twin has one, and no later input has overwritten it. */
    boolean expects(Sample sample, List<Sample> all) {
        return twinOf(sample).filter(twin -> !twin.effects().isEmpty()).isPresent()
                && (!(isOverwritten() || reading.isLate())
                        || reading.current(all).contains(sample));
    }

    Optional<Exhibit> exhibit(Place place, Sample sample) {
        List<Effect> own = byInput(place).getOrDefault(sample.number(), List.of());
        return twinOf(sample)
                .map(twin -> new Exhibit(
                        List.of(), "like the undisturbed record " + twin.number(), shown(twin.effects()), shown(own)));
    }

    private List<String> shown(List<Effect> effects) {
        return effects.stream()
                .map(effect -> Exhibit.textOf(
                        effect.fields(), path -> contents.isSecret(path) || (effect.isSecret() && !path.equals("key"))))
                .toList();
    }

    /** Returns how many effects a round has. */
    int perRound() {
        return twins.values().stream().mapToInt(twin -> twin.effects().size()).sum();
    }

    /** @param isCompared accepts the inputs that have a twin */
    List<Deviation> compare(Place place, List<Sample> samples, Predicate<Sample> isCompared, Times times) {
        if (last == null || !last.holdsFor(place, samples, times)) {
            last = new Comparison(place, samples, times, List.copyOf(compareAnew(place, samples, isCompared, times)));
        }
        return last.found();
    }

    private List<Deviation> compareAnew(Place place, List<Sample> samples, Predicate<Sample> isCompared, Times times) {
        Map<Long, List<Effect>> effects = reading.byInput(place);
        List<Deviation> found = new ArrayList<>();
        for (Sample sample : samples) {
            List<Effect> own = effects.getOrDefault(sample.number(), List.of());
            if (sample.input().fate() == InputFate.ABORTED && !own.isEmpty()) {
                String what = "was aborted in the input, and left " + place.count(own.size());
                found.add(Deviation.ofInput(Damage.ABORTED_VISIBLE, place, sample, "", what)
                        .shownBy(own)
                        .settled());
            }
        }
        if (!isOverwritten() || samples.size() % Rounds.SIZE == 0) {
            for (Sample sample : reading.current(samples)) {
                Twin twin = twins.get(sample.position());
                List<Effect> own = effects.getOrDefault(sample.number(), List.of());
                if (twin != null
                        && !own.equals(right.get(sample.number()))
                        && sample.input().fate() != InputFate.ABORTED
                        && isCompared.test(sample)) {
                    List<Deviation> deviations = new TwinComparison(this, place, sample, own, twin, times).deviations();
                    found.addAll(deviations);
                    if (deviations.isEmpty() && sample.isDue()) {
                        right.put(sample.number(), own);
                    }
                }
            }
        }
        return found;
    }
}
