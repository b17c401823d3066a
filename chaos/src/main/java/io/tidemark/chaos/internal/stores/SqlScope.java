package io.tidemark.chaos.internal.stores;

import io.tidemark.chaos.internal.stores.SqlReach.Verb;
import io.tidemark.chaos.internal.tables.ObjectName;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The tables that the undo may write: those that the application has reached so far. */
final class SqlScope {
    private final Function<String, ObjectName> names;
    private final Map<ObjectName, List<RowChange>> ownRun;
    private final Set<ObjectName> attached = new HashSet<>();
    private SqlReach reach = SqlReach.NONE;

    SqlScope(Function<String, ObjectName> names, List<RowChange> ownRun) {
        this.names = names;
        this.ownRun = ownRun.stream().collect(Collectors.groupingBy(change -> names.apply(change.table())));
    }

    SqlReach reach() {
        return reach;
    }

    boolean has(String table) {
        return has(names.apply(table));
    }

    private boolean has(ObjectName table) {
        return reach.includes(table) || attached.contains(table);
    }

    boolean isWritten(String table) {
        return reach.isOpaque() || !reach.writesOn(names.apply(table)).isEmpty();
    }

    Set<ObjectName> changedByTest() {
        return ownRun.keySet();
    }

    /** Returns all that the application or an undo may have written. The triggers of an undo can be others than the application's. */
    SqlReach withUndo(SqlLinks links) {
        return reach.and(links.ofWrites(
                Stream.concat(ownRun.keySet().stream().filter(this::has), reach.writtenTables())
                        .toList(),
                Verb.WRITES));
    }

    /** Returns false if it has all that already. An order cannot be undone without its lines, so such tables come in together. */
    boolean add(SqlReach more, List<ForeignKey> foreignKeys) {
        SqlReach before = reach;
        reach = reach.and(more);
        for (int count = -1; count < attached.size(); ) {
            count = attached.size();
            for (ForeignKey key : foreignKeys) {
                if (has(key.child()) != has(key.parent()) && joinsChangesOfTest(key)) {
                    attached.addAll(List.of(key.child(), key.parent()));
                }
            }
        }
        return !reach.equals(before);
    }

    private boolean joinsChangesOfTest(ForeignKey key) {
        Set<List<String>> keys = ownRun.getOrDefault(key.parent(), List.of()).stream()
                .flatMap(key::changedKeysOf)
                .collect(Collectors.toSet());
        return ownRun.getOrDefault(key.child(), List.of()).stream()
                .flatMap(change -> Stream.concat(key.referenceOf(change.before()), key.referenceOf(change.after())))
                .anyMatch(keys::contains);
    }
}
