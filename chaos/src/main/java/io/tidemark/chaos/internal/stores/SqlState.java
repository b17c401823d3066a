package io.tidemark.chaos.internal.stores;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The tables of a database at one moment, by their names. One that did not exist counts as empty.
 *
 * @param unread why a table could not be read; nothing is known of its rows
 */
record SqlState(Map<String, SqlRows> tables, Map<String, String> unread) {
    static final SqlState EMPTY = new SqlState(Map.of(), Map.of());

    List<RowChange> changesTo(SqlState later) {
        Map<String, SqlRows> all = new TreeMap<>(tables);
        all.putAll(later.tables);
        List<RowChange> changes = new ArrayList<>();
        all.forEach((name, any) -> {
            if (!unread.containsKey(name) && !later.unread.containsKey(name)) {
                SqlRows none = SqlRows.none(any.shape());
                changes.addAll(tables.getOrDefault(name, none).changesTo(name, later.tables.getOrDefault(name, none)));
            }
        });
        return changes;
    }

    /** Returns the same rows, which no reading takes for unchanged. H2 2.4 keeps the version of a table until the commit. */
    SqlState withoutVersions() {
        Map<String, SqlRows> plain = new TreeMap<>(tables);
        plain.replaceAll((name, rows) -> new SqlRows(rows.shape(), "", rows.buckets()));
        return new SqlState(plain, unread);
    }

    /** Returns this state after an update of one row. */
    SqlState updated(String table, Map<String, String> row, Map<String, String> other) {
        Map<String, SqlRows> changed = new TreeMap<>(tables);
        changed.computeIfPresent(table, (name, rows) -> rows.replacing(row, other));
        return new SqlState(changed, unread);
    }

    SqlShape shapeOf(String table) {
        return Objects.requireNonNull(tables.get(table)).shape();
    }

    /** Returns this state, with some tables as another one has them. A table that the other has not read stays. */
    SqlState with(SqlState other, Predicate<String> isTaken) {
        Map<String, SqlRows> mixed = new TreeMap<>(tables);
        mixed.replaceAll((name, rows) ->
                isTaken.test(name) && !other.unread.containsKey(name) ? SqlRows.none(rows.shape()) : rows);
        other.tables.forEach((name, rows) -> {
            if (isTaken.test(name)) {
                mixed.put(name, rows);
            }
        });
        Map<String, String> stillUnread = new TreeMap<>(unread);
        stillUnread.keySet().removeAll(mixed.keySet());
        return new SqlState(mixed, stillUnread);
    }
}
