package io.tidemark.chaos.internal.stores;

import io.tidemark.chaos.internal.stores.SqlReach.Verb;
import io.tidemark.chaos.internal.tables.ObjectName;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The tables that the stub of a service may write, past the proxy, while the application calls it: those that have changed in the test,
 * and that no statement of the application is known to write. Thread-safe.
 */
final class StubTables {
    private final Map<String, Table> tables = new ConcurrentHashMap<>();

    /** @param verbs what has happened to its rows in the test */
    private record Table(ObjectName name, Set<Verb> verbs) {}

    /** @param waived the places that the test does not want to have checked, which may belong to another program */
    StubTables(List<RowChange> ownRun, Function<String, ObjectName> names, Set<String> waived) {
        for (RowChange change : ownRun) {
            tables.computeIfAbsent(change.table(), table -> new Table(names.apply(table), new HashSet<>()))
                    .verbs()
                    .add(change.verb());
        }
        tables.keySet().removeAll(waived);
    }

    void onStatement(SqlReach reach) {
        tables.values().removeIf(table -> !reach.writesOn(table.name()).isEmpty());
    }

    Set<String> names() {
        return Set.copyOf(tables.keySet());
    }

    SqlReach reach(SqlLinks links) {
        return tables.values().stream()
                .map(table -> links.ofWrites(List.of(table.name()), table.verbs()))
                .reduce(SqlReach.NONE, SqlReach::and);
    }

    void clear() {
        tables.clear();
    }
}
