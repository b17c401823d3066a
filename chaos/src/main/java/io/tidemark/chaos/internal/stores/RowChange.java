package io.tidemark.chaos.internal.stores;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.chaos.internal.engine.content.BinaryValues;
import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.internal.content.fields.Fields;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A row that differs between two states. A row has its values by their columns, and no entry for NULL.
 *
 * @param id tells the row from the others of its table: its key, or all of it if there is none
 * @param before null if the row is new
 * @param after null if the row is gone
 */
record RowChange(
        String table,
        String id,
        @Nullable Map<String, String> before,
        @Nullable Map<String, String> after) {
    /** Counted keys come in the order of their numbers. */
    private static final Comparator<RowChange> ORDER =
            Comparator.<RowChange>comparingInt(change -> change.id.length()).thenComparing(RowChange::id);

    /** Compares rows in any order. Equal rows may be repeated. */
    static List<RowChange> between(
            String table,
            List<Map<String, String>> from,
            List<Map<String, String>> to,
            Function<Map<String, String>, String> idOf) {
        Map<String, Deque<Map<String, String>>> gone = new HashMap<>();
        without(from, to)
                .forEach(row -> gone.computeIfAbsent(idOf.apply(row), id -> new ArrayDeque<>())
                        .add(row));
        List<RowChange> changes = new ArrayList<>();
        for (Map<String, String> row : without(to, from)) {
            String id = idOf.apply(row);
            Deque<Map<String, String>> earlier = gone.get(id);
            changes.add(new RowChange(table, id, earlier == null ? null : earlier.poll(), row));
        }
        gone.forEach((id, rows) -> rows.forEach(row -> changes.add(new RowChange(table, id, row, null))));
        changes.sort(ORDER);
        return changes;
    }

    /** Removes an element once for each time that the others have it. */
    static <T> List<T> without(List<T> all, List<T> others) {
        Map<T, Integer> counts = new HashMap<>();
        others.forEach(one -> counts.merge(one, 1, Integer::sum));
        List<T> rest = new ArrayList<>();
        for (T one : all) {
            if (counts.merge(one, -1, Integer::sum) < 0) {
                rest.add(one);
            }
        }
        return rest;
    }

    /** Returns what tells the row from all others of its store. */
    List<String> address() {
        return List.of(table, id);
    }

    static Set<List<String>> addressesOf(List<RowChange> changes) {
        return changes.stream().map(RowChange::address).collect(Collectors.toCollection(HashSet::new));
    }

    static Set<String> tablesOf(List<RowChange> changes) {
        return changes.stream().map(RowChange::table).collect(Collectors.toCollection(TreeSet::new));
    }

    SqlReach.Verb verb() {
        return before == null ? SqlReach.Verb.INSERT : after == null ? SqlReach.Verb.DELETE : SqlReach.Verb.UPDATE;
    }

    /** Returns the columns whose values differ, in lower case; none if the row is new or gone. */
    Set<String> updatedColumns() {
        if (before == null || after == null) {
            return Set.of();
        }
        return changedCells().stream()
                .map(column -> column.toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }

    /** Returns the exact names of the columns whose values differ, also if the row is new or gone. */
    Set<String> changedCells() {
        Map<String, String> from = Objects.requireNonNullElse(before, Map.of());
        Map<String, String> to = Objects.requireNonNullElse(after, Map.of());
        return Stream.concat(from.keySet().stream(), to.keySet().stream())
                .filter(column -> !Objects.equals(from.get(column), to.get(column)))
                .collect(Collectors.toSet());
    }

    /** Returns the part of an update that is in some cells; nothing if those are equal. A row that is missing counts as empty. */
    Optional<RowChange> partIn(Predicate<String> cells) {
        Map<String, String> from = Objects.requireNonNullElse(before, Map.of());
        Map<String, String> row = new HashMap<>(from);
        changedCells().stream()
                .filter(cells)
                .forEach(cell -> row.compute(cell, (name, old) -> after == null ? null : after.get(name)));
        return row.equals(from) ? Optional.empty() : Optional.of(new RowChange(table, id, from, row));
    }

    RowChange reversed() {
        return new RowChange(table, id, after, before);
    }

    /** Returns the row as it was last. */
    Map<String, String> row() {
        return Objects.requireNonNull(after == null ? before : after);
    }

    /** Returns the effect of a row whose values are text. */
    Effect effect(String key) {
        Map<String, byte[]> contents = new HashMap<>();
        row().forEach((column, value) -> contents.put(column, value.getBytes(UTF_8)));
        return effect(key, contents, Set.of());
    }

    /**
     * @param contents the bytes that the values of the row stand for
     * @param fixed the binary columns of a fixed size
     */
    Effect effect(String key, Map<String, byte[]> contents, Set<String> fixed) {
        Map<String, List<String>> fields = new TreeMap<>();
        contents.forEach((column, content) -> fields.putAll(Fields.whole(
                column, BinaryValues.ofCell(fixed.contains(column) ? BinaryValues.ofFixedCell(content) : content))));
        if (after == null) {
            fields.put("(deleted)", List.of("true"));
        }
        return new Effect(key, fields, "a row of " + table);
    }
}
