package io.tidemark.chaos.internal.numbered.twins;

import io.tidemark.chaos.internal.engine.content.FieldChange;
import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.internal.content.fields.Times;
import io.tidemark.internal.content.secrets.SecretRule;
import io.tidemark.internal.support.html.Html;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Compares an input with itself. A field that neither twins nor totals can account for, such as a running balance, must not change
 * when the input that has written it is delivered again.
 */
public record Redelivery(Model model) {
    private static final int LONGEST_VALUE = 80;

    /** Returns the fields that need this comparison, as {@code table.column}. */
    public Set<String> fields() {
        return tables().stream()
                .flatMap(rule ->
                        rule.uncompared().stream().map(field -> rule.place().name() + "." + field))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private List<Rule> tables() {
        return model.rules().stream()
                .filter(rule -> rule.place().kind() == Place.Kind.TABLE
                        && !rule.uncompared().isEmpty())
                .toList();
    }

    /** Returns those of {@link #fields} that differ between two snapshots. */
    public Set<String> changed(Snapshot before, Snapshot after) {
        return tables().stream()
                .flatMap(rule -> changes(rule, before, after).stream()
                        .map(one -> rule.place().name() + "." + one.field()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Returns what both deliveries of the last input have changed. What only the second one has changed is work that the held
     * commit had delayed.
     */
    List<Deviation> compare(Snapshot start, Snapshot first, Snapshot second) {
        List<Deviation> found = new ArrayList<>();
        Sample sample = second.samples().get(second.samples().size() - 1);
        for (Rule rule : tables()) {
            List<FieldChange<String>> once = changes(rule, start, first);
            for (FieldChange<String> again : changes(rule, first, second)) {
                if (!again.before().isEmpty()
                        && once.stream()
                                .anyMatch(one -> one.row().equals(again.row())
                                        && one.field().equals(again.field()))) {
                    found.add(deviation(rule.place(), sample, again));
                }
            }
        }
        return found;
    }

    private Deviation deviation(Place place, Sample sample, FieldChange<String> change) {
        String field = change.field();
        boolean isShown = !SecretRule.hidesField(field)
                && !SecretRule.hidesUnder(place.name())
                && !SecretRule.hidesUnder(change.row());
        Doubts doubts = new Doubts(place);
        String what = "changed " + place.name() + "." + field + " once more when it was delivered again"
                + (isShown ? ", from " + shown(change.before()) + " to " + shown(change.after()) : "");
        return Deviation.ofInput(Damage.UNEXPECTED, place, sample, field, what)
                .settled()
                .with(doubts.ofPlace()
                        .orElseGet(() -> doubts.ofValue(field, !change.doubt().isEmpty(), true)));
    }

    private static String shown(String value) {
        return "[" + Html.shortened(value, LONGEST_VALUE) + "]";
    }

    private List<FieldChange<String>> changes(Rule rule, Snapshot before, Snapshot after) {
        Times times = model.baseline().timesAt(after);
        Ids ids = model.ids(after);
        Map<String, List<Effect>> earlier = rowsOf(rule, before, ids);
        Map<String, List<Effect>> later = rowsOf(rule, after, ids);
        // One more row of an input is a repeat, which the comparison with its twin reports.
        later.entrySet()
                .removeIf(row ->
                        earlier.getOrDefault(row.getKey(), row.getValue()).size()
                                != row.getValue().size());
        return FieldChange.between(valuesOf(rule, earlier), valuesOf(rule, later), times);
    }

    /** A row that names its input is known by that, because a second delivery may replace it with one of another key. */
    private static Map<String, List<Effect>> rowsOf(Rule rule, Snapshot snapshot, Ids ids) {
        return snapshot.stateOf(rule.place()).effects().stream()
                .collect(Collectors.groupingBy(effect -> rule.inputs()
                        .filter(inputs -> !inputs.isOverwritten())
                        .map(inputs -> ids.numbersIn(effect, inputs.links()))
                        .filter(numbers -> !numbers.isEmpty())
                        .map(numbers -> new TreeSet<>(numbers).toString())
                        .orElse(effect.key())));
    }

    private static Map<String, Map<String, String>> valuesOf(Rule rule, Map<String, List<Effect>> rows) {
        Map<String, Map<String, String>> values = new TreeMap<>();
        rows.forEach((row, effects) -> values.put(
                row,
                rule.uncompared().stream()
                        .collect(Collectors.toMap(
                                field -> field,
                                field -> effects.stream()
                                        .flatMap(effect -> effect.valuesAt(field).stream())
                                        .filter(value -> !value.isEmpty())
                                        .sorted()
                                        .collect(Collectors.joining(", "))))));
        return values;
    }
}
