package io.tidemark.chaos.replay.comparison;

import io.tidemark.chaos.judge.effects.Effect;
import io.tidemark.chaos.judge.effects.Place;
import io.tidemark.chaos.judge.exact.Outcome;
import io.tidemark.chaos.judge.exact.Target;
import io.tidemark.secrets.SecretRule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Turns an outcome into the entries that are compared.
 *
 * @param ignored the places, and the fields as {@code place.path}, that the test leaves out
 * @param compacted the topics of which only the last record of each key counts
 */
public record Entries(Set<String> ignored, Set<Target> compacted) {
    /** Returns them by the kind of their place, and else in the order in which they were written. */
    public List<Entry> of(Outcome outcome) {
        List<Entry> entries = new ArrayList<>();
        for (Place place : outcome.places()) {
            Target target = Target.of(place);
            for (Effect effect : (compacted.contains(target) ? place.compacted() : place).effects()) {
                boolean isOrdered =
                        target.kind() == Target.Kind.TOPIC && !effect.key().isEmpty();
                entries.add(new Entry(
                        target,
                        effect.fields(),
                        isOrdered ? target + " " + effect.key() : "",
                        false,
                        SecretRule.hidesUnder(effect.key())));
            }
        }
        entries.addAll(new HttpEntries(outcome.requests()).effects());
        return entries.stream()
                .filter(entry -> !ignored.contains(entry.target().name()))
                .map(this::normalized)
                .sorted(Comparator.comparing(entry -> entry.target().kind()))
                .toList();
    }

    private Entry normalized(Entry entry) {
        Map<String, List<String>> fields = new TreeMap<>();
        entry.fields().forEach((path, values) -> {
            if (!ignored.contains(entry.target().name() + "." + path)) {
                fields.put(path, Tokens.withJoinedTime(values));
            }
        });
        return new Entry(entry.target(), fields, entry.sequence(), entry.replacesState(), entry.isSecret());
    }
}
