package io.tidemark.chaos.internal.stores;

import io.tidemark.chaos.internal.stores.SqlReach.Verb;
import io.tidemark.chaos.internal.tables.ObjectName;
import io.tidemark.chaos.internal.time.SystemTime;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Proves that writes can be undone, before they happen, and keeps what is proven. It works in the open transaction. */
final class WayBack {
    static final String NO_TRANSACTIONS = "its engine has no transactions. Use InnoDB";

    private final SqlDatabase store;
    private final SqlSession session;
    private final SqlReader reader;
    private final SqlScope scope;
    private final Supplier<SqlLinks> currentLinks;
    private final Set<String> waived;
    /** The tables whose way back from the target is proven. */
    private final Set<String> rehearsed = new HashSet<>();

    /**
     * The writes of the statements that the test's own run may not have had, such as those after a fault. The other statements are known
     * to leave a table as it is if the test has, so its way back need not be rehearsed.
     */
    private SqlReach unlikeTheTest = SqlReach.NONE;

    private Proof proof = new Proof(SqlReach.NONE, SqlReach.NONE);
    private boolean hasInputOfTest;

    /** What the last committed preparation has covered: the reach of the scope, and the writes that were rehearsed on any row. */
    private record Proof(SqlReach reach, SqlReach onAnyRow) {}

    /** @param waived the places that the test does not want to have checked */
    WayBack(SqlDatabase store, SqlScope scope, Supplier<SqlLinks> currentLinks, Set<String> waived) {
        this.store = store;
        this.session = store.session;
        this.reader = store.reader;
        this.scope = scope;
        this.currentLinks = currentLinks;
        this.waived = waived;
    }

    private record Write(ObjectName table, Verb verb, Set<String> columns) {}

    /** A trigger that sets the time in whole seconds would pass a rehearsal in the same second as the test's write. */
    static void awaitNextSecond() {
        Duration second = Duration.ofSeconds(1);
        for (long start = SystemTime.nanos(); !SystemTime.hasPassed(second, start); ) {
            LockSupport.parkNanos(second.minus(SystemTime.since(start)).toNanos());
        }
    }

    /** @param isOfTest true while the application gets the input of the test, and no fault */
    void onInput(boolean isOfTest) {
        hasInputOfTest = isOfTest;
    }

    void onStatement(SqlReach reach) {
        if (!hasInputOfTest) {
            onUnlikeTheTest(reach);
        }
    }

    void onUnlikeTheTest(SqlReach reach) {
        unlikeTheTest = unlikeTheTest.and(reach.writes());
    }

    void onNewTarget() {
        rehearsed.clear();
    }

    /** The transaction that has rehearsed is committed. */
    void onProven() {
        proof = new Proof(scope.reach(), unlikeTheTest);
    }

    boolean isProvenFor(SqlReach reach) {
        return proof.reach().and(reach).equals(proof.reach())
                && proof.onAnyRow().equals(unlikeTheTest);
    }

    boolean isScopeProven() {
        return proof.reach().equals(scope.reach());
    }

    boolean wasWriteLetThrough(String table) {
        ObjectName name = store.nameOf(table);
        return !proof.reach().writesOn(name).isEmpty()
                || (proof.reach().isOpaque() && currentLinks.get().mayBeWritten(name));
    }

    /** Refuses writes to what is not saved. A test may waive a table that only gets new rows, because that loses none. */
    void requireSaved(SqlReach reach) {
        SqlLinks links = currentLinks.get();
        reader.tables().forEach((table, shape) -> {
            Set<Verb> writes = reach.writesOn(shape.name());
            String whyUnread = store.end().unread().get(table);
            boolean isHarmless = waived.contains(table)
                    ? Set.of(Verb.INSERT).containsAll(writes)
                    : writes.isEmpty() && !(reach.isOpaque() && links.mayBeWritten(shape.name()));
            if (whyUnread != null && !isHarmless) {
                throw refusal(
                        table,
                        whyUnread
                                + (Set.of(Verb.INSERT).containsAll(writes)
                                        ? ". If the application at most inserts there, @Replay(notSeen = \"" + table
                                                + "\") lets those rows stay"
                                        : ""));
            } else if (!shape.isTransactional() && !writes.isEmpty()) {
                throw refusal(table, NO_TRANSACTIONS);
            } else if (!writes.isEmpty()
                    && links.namesOf(SqlLinks.Kind.VERSIONED).contains(shape.name())
                    && !waived.contains(table + ".history")) {
                throw refusal(
                        table,
                        "its history would keep the rows of all replays. Run the test without system versioning, or accept that with @Replay(ignoring = \""
                                + table + ".history\")");
            }
        });
        List<ObjectName> visible = Stream.concat(
                        reader.tables().values().stream().map(SqlShape::name),
                        links.namesOf(SqlLinks.Kind.VIEW).stream())
                .toList();
        for (ObjectName table : links.elsewhere(reach)) {
            // A statement that itself names such a table fails, but a trigger has the rights of its author.
            boolean isNamed = reach.accesses().stream()
                    .anyMatch(access -> access.isCounted() && access.table().equals(table));
            if (!isNamed && visible.stream().noneMatch(table::mayBe) && !waived.contains(table.toString())) {
                throw refusal(
                        table.toString(),
                        "the test's user cannot see it. Give that user all rights to it, or accept that with @Replay(ignoring = \""
                                + table + "\")");
            }
        }
        for (ObjectName remote : links.namesOf(SqlLinks.Kind.REMOTE)) {
            if (!reach.writesOn(remote).isEmpty() && !waived.contains(remote.toString())) {
                throw refusal(
                        remote.toString(),
                        "it leads to another database. Give the test a local table, or accept that with @Replay(ignoring = \""
                                + remote + "\")");
            }
        }
    }

    /** Tries the undos that have not been tried yet, and rolls back all that it writes. */
    void rehearse(SqlState now, SqlState target, Predicate<String> tables) throws SQLException {
        for (String table : now.tables().keySet()) {
            ObjectName name = store.nameOf(table);
            for (Verb verb : unlikeTheTest.writesOn(name)) {
                if (!scope.changedByTest().contains(name)
                        && !proof.onAnyRow().writesOn(name).contains(verb)) {
                    rehearseOnAnyRow(now, table, verb);
                }
            }
        }
        Set<String> differing = RowChange.tablesOf(store.end().changesTo(target));
        differing.removeIf(tables.negate());
        if (!rehearsed.containsAll(differing)) {
            Savepoint start = session.connection().setSavepoint();
            // It goes to the target, and from there to the end of the test.
            undo(undo(now, target, tables), store.end(), tables);
            session.connection().rollback(start);
            rehearsed.addAll(differing);
        }
    }

    /** Brings some tables to a target. Unlike a rehearsal, it does not roll back. */
    SqlState undo(SqlState now, SqlState target, Predicate<String> tables) throws SQLException {
        SqlState wanted = now.with(target, tables);
        now.changesTo(wanted).stream()
                .map(edit -> new Write(wanted.shapeOf(edit.table()).name(), edit.verb(), edit.updatedColumns()))
                .distinct()
                .forEach(write ->
                        requireSaved(currentLinks.get().ofWrite(write.table(), write.verb(), write.columns())));
        try {
            return new SqlUndo(store, now, wanted, Set.of(), this::requireSavedReinsert).run();
        } catch (SqlUndo.Stuck e) {
            throw refusal(e.edits.getFirst().table(), String.valueOf(e.getMessage()));
        }
    }

    private void requireSavedReinsert(ObjectName table) {
        requireSaved(currentLinks.get().ofWrites(List.of(table), Set.of(Verb.DELETE, Verb.INSERT)));
    }

    /** Tries the undo of a write to a table that the test has not changed, on one of its rows or on one that it makes up. */
    private void rehearseOnAnyRow(SqlState now, String table, Verb verb) throws SQLException {
        SqlLinks links = currentLinks.get();
        SqlShape shape = now.shapeOf(table);
        SqlDialect dialect = session.dialect();
        RowStatements sql = new RowStatements(dialect);
        Optional<Map<String, String>> row =
                Objects.requireNonNull(now.tables().get(table)).anyRow();
        Savepoint start = session.connection().setSavepoint();
        dialect.requireForeignKeys(session);
        if (verb == Verb.INSERT) {
            requireSaved(links.ofWrite(shape.name(), Verb.DELETE, Set.of()));
            String deletion = "DELETE FROM " + dialect.from(shape) + " WHERE 1 = 0";
            boolean hasTrigger = links.namesOf(SqlLinks.Kind.TRIGGER).contains(shape.name());
            if (hasTrigger) {
                dialect.loosen(session, Set.of(shape), false);
                if (row.isEmpty() && session.attempt(sql.insert(shape, madeUp(shape))) > 0) {
                    row = Optional.ofNullable(reader.read(now.withoutVersions(), new Budget())
                                    .tables()
                                    .get(table))
                            .flatMap(SqlRows::anyRow);
                }
                deletion = row.map(one -> sql.delete(shape, one)).orElse(deletion);
            }
            // A foreign key may hold this row, but not one that a replay adds.
            int deleted = session.attempt(deletion);
            String state = deleted < 0 ? session.takeRefusal() : "";
            if (deleted == 0 && hasTrigger && row.isPresent()) {
                throw refusal(table, "a trigger or a rule keeps its rows from being deleted. Run the test without it");
            }
            if (!state.isEmpty() && !state.startsWith("23")) {
                throw refusal(table, SqlUndo.Stuck.refused(state));
            }
        } else if (row.isPresent()
                && session.attempt(
                                verb == Verb.UPDATE
                                        ? sql.update(shape, row.get(), row.get())
                                        : sql.delete(shape, row.get()))
                        > 0) {
            undo(reader.read(now.withoutVersions(), new Budget()), now, any -> true);
        }
        session.connection().rollback(start);
    }

    private static Map<String, String> madeUp(SqlShape table) {
        return table.columns().stream()
                .filter(column -> !column.isNullable())
                .collect(Collectors.toMap(
                        SqlShape.Column::name,
                        column -> column.type().equals("uuid")
                                ? new UUID(0, 0).toString()
                                : column.type().matches("date.*|time.*")
                                        ? "2000-01-01 00:00:00"
                                        : column.isBytes() ? "00" : "1"));
    }

    private CannotRestore refusal(String table, String reason) {
        return new CannotRestore(
                "The table " + table + " of " + session.name() + " cannot be restored, because " + reason);
    }
}
