package io.tidemark.chaos.internal.stores;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Knows which rows of the test the undos have taken away, and writes those that do not come back to a file. Thread-safe. */
final class RowsOfTest {
    private final SqlDatabase store;
    private final RowStatements sql;
    private final OtherSessions others;
    private final Set<List<String>> changedByTest;
    /** What the undos have done to each row, as a change since the end of the test, by its address. */
    private final Map<List<String>, RowChange> taken = new ConcurrentHashMap<>();

    RowsOfTest(SqlDatabase store, SqlDialect dialect, List<RowChange> ownRun, OtherSessions others) {
        this.others = others;
        this.changedByTest = RowChange.addressesOf(ownRun);
        this.store = store;
        this.sql = new RowStatements(dialect);
    }

    /** @param left each table as the test or its last undo has left it */
    void onUndo(SqlState left) {
        store.end().changesTo(left).forEach(change -> taken.put(change.address(), change));
    }

    boolean wasChangedByTest(RowChange change) {
        return changedByTest.contains(change.address());
    }

    /** Returns how an undo has last changed, deleted or inserted the row at this address. */
    Optional<RowChange> undoOf(RowChange change) {
        return Optional.ofNullable(taken.get(change.address()));
    }

    /** Leaves out a row that differs only in the columns of somebody else, whose values the test's row would wipe. */
    private Stream<RowChange> lackingIn(SqlState state) {
        return store.end().changesTo(state).stream()
                .filter(change -> change.before() != null)
                .filter(change -> others.rowOf(change)
                        .filter(other -> other.explains(
                                change,
                                undoOf(change),
                                store.end().shapeOf(change.table()).computed()))
                        .isEmpty());
    }

    /**
     * Writes the rows that a state lacks in some tables, and the taken rows of tables whose state is not known.
     *
     * @return no file if no row is lacking
     */
    Optional<RescueFile> rescue(SqlState state, Predicate<String> tables, Predicate<String> isUnknown) {
        List<RowChange> rows = new ArrayList<>(
                lackingIn(state).filter(change -> tables.test(change.table())).toList());
        Set<List<String>> listed = RowChange.addressesOf(rows);
        taken.values().stream()
                .filter(change ->
                        change.before() != null && isUnknown.test(change.table()) && !listed.contains(change.address()))
                .forEach(rows::add);
        return write("The test's rows that are not back in " + store.name, store.end(), rows);
    }

    /** Writes rows as they were before their changes, which is in the given state. */
    Optional<RescueFile> write(String subject, SqlState state, List<RowChange> changes) {
        return RescueFile.write(
                subject,
                ".sql",
                changes.stream()
                        .map(change ->
                                sql.insert(state.shapeOf(change.table()), Objects.requireNonNull(change.before()))
                                        + ";")
                        .toList());
    }
}
