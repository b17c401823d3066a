package io.tidemark.chaos.internal.stores;

import io.tidemark.chaos.internal.stores.SqlReach.Verb;
import io.tidemark.chaos.internal.stores.SqlShape.Column;
import io.tidemark.chaos.internal.tables.ObjectName;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Knows which columns the application's statements set. That shows another writer even at the moment of the application's own write,
 * such as one that has waited for its lock.
 */
final class UpdatedColumns {
    private final Set<Update> updates = new HashSet<>();

    private record Update(ObjectName table, Set<String> columns) {}

    /** @param columns in lower case; empty if they may be any */
    void onUpdate(ObjectName table, Set<String> columns) {
        updates.add(new Update(table, columns));
    }

    /** Takes note of writes whose statements are not known. */
    void onUnseen(SqlReach reach) {
        reach.accesses().stream()
                .filter(access -> access.verb() == Verb.UPDATE)
                .forEach(access -> onUpdate(access.table(), Set.of()));
    }

    /** Returns the part of a change that no statement of this reach can have made. */
    Optional<RowChange> beyond(SqlReach reach, SqlShape table, RowChange change) {
        Set<Verb> verbs = reach.writesOn(table.name());
        if (verbs.isEmpty() && !reach.isOpaque()) {
            return Optional.of(change);
        }
        Set<String> all = table.columns().stream().map(Column::field).collect(Collectors.toSet());
        Set<String> set = new HashSet<>();
        updates.stream()
                .filter(update -> update.table().mayBe(table.name()))
                .map(Update::columns)
                // A name that is no column is a part of one, such as a field of a composite type.
                .forEach(columns -> set.addAll(columns.isEmpty() || !all.containsAll(columns) ? all : columns));
        // An update of the key looks like a deletion and an insert, and those two look like any update.
        List<Column> identity = table.keys().isEmpty() ? table.columns() : table.keys();
        if (reach.isOpaque()
                || verbs.containsAll(Set.of(Verb.INSERT, Verb.DELETE))
                || (!set.isEmpty() && identity.stream().anyMatch(column -> maySet(set, column)))) {
            return Optional.empty();
        }
        if (change.verb() != Verb.UPDATE) {
            return Optional.of(change).filter(any -> !verbs.contains(change.verb()));
        }
        return change.partIn(name ->
                table.columns().stream().anyMatch(column -> column.name().equals(name) && !maySet(set, column)));
    }

    /** The database itself sets a computed column, and one with {@code ON UPDATE}. */
    private static boolean maySet(Set<String> set, Column column) {
        return set.contains(column.field())
                || column.source() == SqlShape.Source.COMPUTED
                || column.source() == SqlShape.Source.DEFAULT;
    }
}
