package io.tidemark.chaos.stores;

import io.tidemark.chaos.stores.SqlReach.Verb;
import io.tidemark.chaos.time.SystemTime;
import io.tidemark.tables.ObjectName;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.Duration;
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

/** Proves that writes can be undone, before they happen. It works in the open transaction, and rolls back all that it writes. */
final class WayBack {
    static final String NO_TRANSACTIONS = "its engine has no transactions. Use InnoDB";

    private final SqlSession session;
    private final SqlReader reader;
    private final SqlLinks links;
    private final Supplier<SqlState> end;
    private final Set<String> waived;

    /**
     * @param end as the test has left the database
     * @param waived the places that the test does not want to have checked
     */
    WayBack(SqlSession session, SqlReader reader, SqlLinks links, Supplier<SqlState> end, Set<String> waived) {
        this.session = session;
        this.reader = reader;
        this.links = links;
        this.end = end;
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

    /** Refuses writes to what is not saved. A test may waive a table that only gets new rows, because that loses none. */
    void requireSaved(SqlReach reach) {
        reader.tables().forEach((table, shape) -> {
            Set<Verb> writes = reach.writesOn(shape.name());
            String whyUnread = end.get().unread().get(table);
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

    /** Goes to the target, and from there to the end of the test. */
    void rehearse(SqlState now, SqlState target, Predicate<String> tables) throws SQLException {
        Savepoint start = session.connection().setSavepoint();
        undo(undo(now, target, tables), end.get(), tables);
        session.connection().rollback(start);
    }

    /** Brings some tables to a target. Unlike the other methods, it does not roll back. */
    SqlState undo(SqlState now, SqlState target, Predicate<String> tables) throws SQLException {
        SqlState wanted = now.with(target, tables);
        now.changesTo(wanted).stream()
                .map(edit -> new Write(
                        wanted.shapeOf(edit.table()).name(),
                        edit.before() == null ? Verb.INSERT : edit.after() == null ? Verb.DELETE : Verb.UPDATE,
                        edit.updatedColumns()))
                .distinct()
                .forEach(write -> requireSaved(links.ofWrite(write.table(), write.verb(), write.columns())));
        try {
            return new SqlUndo(session, reader, now, wanted, Set.of()).run();
        } catch (SqlUndo.Stuck e) {
            throw refusal(e.edits.get(0).table(), String.valueOf(e.getMessage()));
        }
    }

    /** Tries the undo of a write to a table that the test has not changed, on one of its rows or on one that it makes up. */
    void rehearseOnAnyRow(SqlState now, String table, Verb verb) throws SQLException {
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
