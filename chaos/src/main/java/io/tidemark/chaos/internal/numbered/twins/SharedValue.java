package io.tidemark.chaos.internal.numbered.twins;

import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.internal.content.fields.Names;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A generated text that each input writes to two places, such as a code that is stored and mailed. Both must have the same one after
 * a fault too. Numbers are left out, because two sequences may keep in step by chance.
 *
 * @param copy has the value of the original, perhaps within a longer text
 */
record SharedValue(Field original, Field copy) {
    private static final int SHORTEST = 6;

    /** A field that differs between twins. */
    record Field(Place place, PerInput inputs, String path) {
        String name() {
            return place.name() + "." + path;
        }

        /** Returns its values by the numbers of their inputs. */
        Map<Long, List<String>> valuesIn(Snapshot snapshot) {
            return inputs.byInput(snapshot.stateOf(place)).entrySet().stream()
                    .collect(Collectors.toMap(
                            Map.Entry::getKey,
                            own -> own.getValue().stream()
                                    .filter(effect -> !Contents.isEmpty(path, effect))
                                    .flatMap(effect -> effect.valuesAt(path).stream())
                                    .toList()));
        }
    }

    /** Returns the pairs of fields that have agreed for each undisturbed input. */
    static List<SharedValue> learn(Collection<Rule> rules, Baseline baseline) {
        List<Field> fields = rules.stream()
                .filter(rule -> new Doubts(rule.place()).ofPlace().isEmpty())
                // A row is the record of what was decided, and a message repeats it.
                .sorted(Comparator.comparing(rule -> rule.place().kind() != Place.Kind.TABLE))
                .flatMap(rule -> rule.inputs().filter(inputs -> !inputs.isOverwritten()).stream()
                        .flatMap(inputs ->
                                rule.uncompared().stream().map(path -> new Field(rule.place(), inputs, path))))
                .filter(field -> isGenerated(field, baseline))
                .toList();
        List<SharedValue> all = new ArrayList<>();
        for (int later = 0; later < fields.size(); later++) {
            Field copy = fields.get(later);
            fields.subList(0, later).stream()
                    .filter(original ->
                            !original.place().name().equals(copy.place().name()))
                    .map(original -> new SharedValue(original, copy))
                    .filter(pair -> pair.holdsIn(baseline))
                    .forEach(all::add);
        }
        return all;
    }

    /** The id of a trace or of a message may rightly differ between attempts. */
    private static boolean isGenerated(Field field, Baseline baseline) {
        Map<Long, List<String>> byInput = field.valuesIn(baseline.last());
        Set<Long> undisturbed = baseline.numbers();
        List<String> values = byInput.entrySet().stream()
                .filter(own -> undisturbed.contains(own.getKey()))
                .flatMap(own -> own.getValue().stream().distinct())
                .toList();
        return !Names.isOfAnAttempt(field.path())
                && !Doubts.isBookkeeping(field.path())
                && Set.copyOf(values).size() == values.size()
                && values.stream()
                        .allMatch(value -> value.length() >= SHORTEST
                                && !Gauge.isNumber(value)
                                && !baseline.times().isTime(value));
    }

    private boolean holdsIn(Baseline baseline) {
        Map<Long, Boolean> agreement = agreement(baseline.last(), baseline.samples());
        return agreement.size() >= Ids.LEAST_HITS && !agreement.containsValue(false);
    }

    /**
     * Returns whether the places agree, by the number of each input that has a value in both. Repeats that differ from each other are a deviation of
     * their own, so one common value is enough.
     */
    private Map<Long, Boolean> agreement(Snapshot now, List<Sample> samples) {
        Map<Long, List<String>> originals = original.valuesIn(now);
        Map<Long, List<String>> copies = copy.valuesIn(now);
        Map<Long, Boolean> agreement = new HashMap<>();
        for (Sample sample : samples) {
            List<String> values = originals.getOrDefault(sample.number(), List.of());
            List<String> texts = copies.getOrDefault(sample.number(), List.of());
            if (sample.isDue() && !values.isEmpty() && !texts.isEmpty()) {
                agreement.put(sample.number(), values.stream().anyMatch(value -> isInOne(value, texts)));
            }
        }
        return agreement;
    }

    private static boolean isInOne(String value, List<String> texts) {
        return texts.stream().anyMatch(text -> text.contains(value) || value.contains(text));
    }

    /** Returns a deviation for each of these inputs that has different values in the two places. */
    List<Deviation> compare(Snapshot now, List<Sample> samples) {
        Place place = now.stateOf(copy.place());
        Doubt doubt = new Doubt(
                "another value in " + copy.name() + " than in " + original.name(),
                "Is it harmless that " + copy.name() + " differs from " + original.name() + "?",
                new Doubts(original.place()).mayBeLog() || new Doubts(place).mayBeLog(),
                true);
        String what = "has " + doubt.difference() + ". Without a fault, they are equal";
        Map<Long, Boolean> agreement = agreement(now, samples);
        return samples.stream()
                .filter(sample -> !agreement.getOrDefault(sample.number(), true))
                .map(sample -> Deviation.ofInput(
                                Damage.UNEXPECTED, now.stateOf(original.place()), sample, original.path(), what)
                        .shownBy(copy.inputs().byInput(place).getOrDefault(sample.number(), List.of()))
                        .with(doubt))
                .toList();
    }
}
