package io.tidemark.chaos.internal.stores;

import io.tidemark.chaos.internal.tables.ObjectName;
import io.tidemark.chaos.internal.time.SystemTime;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Ends the replays of a database: decides which rows come back and which stay, sets the counters back, and says what differs. */
final class SqlFinish {
    private final SqlDatabase store;
    private final SqlScope scope;
    private final OtherSessions others;
    private final SqlCounters counters;
    private final RowsOfTest rowsOfTest;
    private final SavedStores.Terms terms;
    private final long startNanos = SystemTime.nanos();
    /** What was in the way of the last attempt. */
    private final List<String> sentences = new ArrayList<>();

    /** The names of the rows in which the replays and somebody else have changed one value. */
    private final List<String> conflicts = new ArrayList<>();

    private int attempts;

    SqlFinish(
            SqlDatabase store,
            SqlScope scope,
            OtherSessions others,
            SqlCounters counters,
            RowsOfTest rowsOfTest,
            SavedStores.Terms terms) {
        this.store = store;
        this.scope = scope;
        this.others = others;
        this.counters = counters;
        this.rowsOfTest = rowsOfTest;
        this.terms = terms;
    }

    /** Brings the scope to the end of the test in the open transaction, and returns the state afterwards. */
    SqlState undo(SqlState now, OtherWrites writes, SqlLinks links) throws SQLException {
        Set<String> unread = unreadIn(now);
        // A table that another transaction has locked as a whole is left out only in the last attempt.
        if (++attempts < SavedStore.MOST_ATTEMPTS && !unread.isEmpty()) {
            throw new SQLException("A table cannot be read", "55006");
        }
        sentences.clear();
        // Rows that stay may have ids from a table that gives them out, so that table stays ahead like a sequence.
        SqlState wanted = now.with(
                store.end(),
                table -> scope.has(table)
                        && !unread.contains(table)
                        && (writes.evidence().isEmpty() || !store.isIdTable(table)));
        List<RowChange> edits = now.changesTo(wanted);
        Set<List<String>> extra = RowChange.addressesOf(
                edits.stream().filter(edit -> edit.after() == null).toList());
        List<RowChange> doubtful = new ArrayList<>(writes.doubtful());
        doubtful.removeIf(change -> !extra.contains(change.address()) && rowsOfTest.wasChangedByTest(change));
        Map<List<String>, RowChange> foreign = new HashMap<>();
        writes.foreign().forEach(change -> foreign.put(change.address(), change));
        List<RowChange> merged = new ArrayList<>();
        conflicts.clear();
        for (RowChange edit : edits) {
            OtherRow other = others.rowOf(edit).orElse(null);
            if (other == null) {
                continue;
            }
            Optional<RowChange> undone = rowsOfTest.undoOf(edit);
            Map<String, String> found = edit.before();
            Map<String, String> ofTest = edit.after();
            if (other.without(wanted.shapeOf(edit.table()).computed()).conflictsWithReplays(ofTest, undone)) {
                conflicts.add(store.nameOfRow(edit));
            }
            // Where an undo has changed the test's row, the columns that the other writer has not changed come back.
            if (found != null && ofTest != null && undone.isPresent() && !other.wasInserted() && !other.wasDeleted()) {
                Map<String, String> row = other.merged(ofTest, found);
                wanted = wanted.updated(edit.table(), ofTest, row);
                merged.add(new RowChange(edit.table(), edit.id(), ofTest, row));
                foreign.remove(edit.address());
            } else {
                foreign.put(edit.address(), edit.reversed());
            }
        }
        LastUndo undo = new LastUndo(store, links.foreignKeys, now, wanted, merged, startNanos);
        SqlState undone = undo.run(List.copyOf(foreign.values()), doubtful);
        undo.obstacle().ifPresent(sentences::add);
        Set<List<String>> inDoubt = RowChange.addressesOf(doubtful);
        List<RowChange> replaced = now.changesTo(undone).stream()
                .filter(edit -> edit.before() != null && inDoubt.contains(edit.address()))
                .toList();
        rowsOfTest
                .write(
                        "In " + String.join(", ", RowChange.tablesOf(replaced)) + " of " + store.name
                                + ", the test's rows have replaced newer ones with the same unique key, which",
                        now,
                        replaced)
                .map(RescueFile::sentence)
                .ifPresent(sentences::add);
        return undone;
    }

    /** Writes the rows of undone updates that may have been somebody else's to a file, which {@link #conclude} names. */
    void save(List<RowChange> updates) {
        List<RowChange> rows = updates.stream()
                .filter(update ->
                        !store.isIdTable(update.table()) && store.end().tables().containsKey(update.table()))
                .map(RowChange::reversed)
                .toList();
        String names = rows.stream().map(store::nameOfRow).distinct().collect(Collectors.joining(", and "));
        rowsOfTest
                .write(
                        "Only one replay has left a certain value in " + names + " in " + store.name
                                + ", so somebody else may have written it. It was undone. The rows with those values",
                        store.end(),
                        rows)
                .map(RescueFile::sentence)
                .ifPresent(sentences::add);
    }

    /**
     * Sets the counters back, and fails if the last state is not that of the test.
     *
     * @param mayBeWritten accepts the tables to which a write of the application was let through
     */
    void conclude(SqlState last, SqlLinks links, Predicate<String> mayBeWritten) {
        store.onConflicts(conflicts).ifPresent(sentences::add);
        List<RowChange> differences = new ArrayList<>(store.end().changesTo(last));
        differences.removeIf(change -> terms.waived().contains(change.table()) && !scope.has(change.table()));
        Set<String> unread = unreadIn(last);
        unread.forEach(table -> sentences.add("The table " + table + " of " + store.name + " is not restored, because "
                + last.unread().get(table)));
        rowsOfTest
                .rescue(last, table -> scope.has(table) && !store.isIdTable(table), unread::contains)
                .map(RescueFile::sentence)
                .ifPresent(sentences::add);
        try {
            others.during(() -> setCountersBack(last, links, mayBeWritten));
            for (String object : store.unsaved.differences()) {
                terms.console().accept("The replays do not undo " + object + " in " + store.name);
                store.reliedOn.add(
                        "no later test minds " + object + " in " + store.name + ", which the replays do not undo");
            }
        } catch (CannotRestore e) {
            sentences.add(e.getMessage());
            throw new CannotRestore(String.join(". ", sentences));
        }
        if (!differences.isEmpty()) {
            sentences.add(0, store.differences(differences, store::keyOf));
        } else if (unread.isEmpty()) {
            sentences.forEach(terms.console());
            return;
        }
        throw new CannotRestore(String.join(". ", sentences));
    }

    /** Returns the tables of the scope that were saved, but cannot be read in this state. */
    private Set<String> unreadIn(SqlState state) {
        return state.unread().keySet().stream()
                .filter(table -> scope.has(table) && store.end().tables().containsKey(table))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private void setCountersBack(SqlState last, SqlLinks links, Predicate<String> mayBeWritten) {
        SqlReach written = scope.withUndo(links);
        Set<ObjectName> saved =
                store.reader.tables().values().stream().map(SqlShape::name).collect(Collectors.toSet());
        Set<ObjectName> differing = Stream.concat(
                        RowChange.tablesOf(store.end().changesTo(last)).stream(),
                        last.unread().keySet().stream().filter(mayBeWritten))
                .map(store::nameOf)
                .collect(Collectors.toSet());
        Set<ObjectName> ofOthers = others.tables().stream()
                .filter(last.tables()::containsKey)
                .map(store::nameOf)
                .collect(Collectors.toSet());
        links.codeOfRoutinesAndTriggers().forEach(counters::onSql);
        counters.setBack(
                        table -> saved.contains(table)
                                && (written.isOpaque()
                                        || !written.writesOn(table).isEmpty()),
                        last.tables().keySet().stream().map(store::nameOf).collect(Collectors.toSet()),
                        differing,
                        counter -> others.hasWritten(SqlWatch.drawFrom(counter.name()))
                                || !Collections.disjoint(counter.tables(), ofOthers))
                .forEach(terms.console());
    }
}
