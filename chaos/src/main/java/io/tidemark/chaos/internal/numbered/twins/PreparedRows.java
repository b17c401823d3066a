package io.tidemark.chaos.internal.numbered.twins;

import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.numbered.described.Observation.Input;
import io.tidemark.chaos.internal.numbered.described.Observation.InputFate;
import io.tidemark.internal.content.fields.Times;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the rows that the test writes before each input out of the effects. Such a row names an input that the application has not
 * got yet. It becomes an effect when it is changed or deleted.
 */
public final class PreparedRows {
    private final List<Sample> samples = new ArrayList<>();
    private final Map<String, Table> tables = new HashMap<>();
    private @Nullable Ids ids;

    /** @param deleted the effect that stands for its deletion */
    private record Row(long number, Effect effect, Effect deleted) {
        Row(long number, Effect effect) {
            this(number, effect, deletionOf(effect));
        }

        private static Effect deletionOf(Effect effect) {
            Map<String, List<String>> fields = new TreeMap<>(effect.fields());
            fields.put("(deleted)", List.of("true"));
            return new Effect(effect.key(), fields, "the deletion of " + effect.where());
        }
    }

    private static final class Table {
        final List<Row> rows = new ArrayList<>();

        /** A table is first read when the application has written to it, so it is not known who has written these. */
        final List<Effect> first;

        Table(Place place) {
            first = new ArrayList<>(place.effects());
        }
    }

    /** Called when the state of these inputs is written, and before they are sent. */
    public void onPrepared(Map<Long, Map<String, List<String>>> fields, Collection<Place> places, Times times) {
        fields.forEach((number, own) ->
                samples.add(new Sample(new Input(number, "", InputFate.UNKNOWN, null, -1, false), own)));
        Ids known = ids == null ? new Ids(samples, times) : ids;
        ids = known;
        known.add(samples);
        places.stream().filter(place -> place.kind() == Place.Kind.TABLE).forEach(place -> {
            Table table = tables.computeIfAbsent(place.name(), name -> new Table(place));
            List<Row> fresh = rowsOf(place.effects(), fields::containsKey, known);
            add(table, fresh);
            add(
                    table,
                    rowsOf(table.first, number -> true, known).stream()
                            .filter(old -> fresh.stream().anyMatch(twin -> areAlike(old, twin, place, known, times)))
                            .toList());
        });
    }

    private static void add(Table table, List<Row> rows) {
        table.rows.addAll(rows);
        rows.forEach(row -> table.first.remove(row.effect()));
    }

    private static List<Row> rowsOf(List<Effect> effects, Predicate<Long> which, Ids ids) {
        return effects.stream()
                .flatMap(effect ->
                        ids.numbersIn(effect).stream().filter(which).limit(1).map(number -> new Row(number, effect)))
                .toList();
    }

    private static boolean areAlike(Row one, Row twin, Place place, Ids ids, Times times) {
        return Rounds.positionOf(one.number()) == Rounds.positionOf(twin.number())
                && one.effect().fields().keySet().stream()
                        .filter(path -> !place.generated().contains(path))
                        .allMatch(path -> Effect.areSame(
                                ids.masked(one.effect().valuesAt(path), one.number()),
                                ids.masked(twin.effect().valuesAt(path), twin.number()),
                                times));
    }

    /** Returns the places with only what the application has done to them. */
    public Map<String, Place> effectsIn(Map<String, Place> places) {
        Ids known = ids;
        if (known == null) {
            return places;
        }
        Map<String, Place> effects = new TreeMap<>(places);
        effects.replaceAll((name, place) ->
                tables.containsKey(name) && !tables.get(name).rows.isEmpty()
                        ? without(tables.get(name).rows, place, known)
                        : place);
        return effects;
    }

    private static Place without(List<Row> rows, Place place, Ids ids) {
        Map<Effect, Integer> unseen = new HashMap<>();
        rows.forEach(row -> unseen.merge(row.effect(), 1, Integer::sum));
        List<Effect> effects = new ArrayList<>();
        Set<String> keys = new HashSet<>();
        Set<Long> changed = new HashSet<>();
        for (Effect effect : place.effects()) {
            keys.add(effect.key());
            if (unseen.merge(effect, -1, Integer::sum) < 0) {
                effects.add(effect);
                changed.addAll(effect.key().isEmpty() ? ids.numbersIn(effect) : Set.of());
            }
        }
        for (Row row : rows) {
            String key = row.effect().key();
            if (unseen.merge(row.effect(), -1, Integer::sum) >= 0
                    && !(key.isEmpty() ? changed.contains(row.number()) : keys.contains(key))) {
                effects.add(row.deleted());
            }
        }
        return place.with(effects).with(Set.of(Place.Trait.PREPARED));
    }
}
