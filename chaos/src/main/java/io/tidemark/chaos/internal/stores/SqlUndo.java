package io.tidemark.chaos.internal.stores;

import io.tidemark.chaos.internal.stores.SqlShape.Column;
import io.tidemark.chaos.internal.tables.ObjectName;
import io.tidemark.chaos.internal.tables.SqlProduct;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes rows back within the transaction that is open. It needs no order of the tables: what a constraint refuses is tried again
 * after the others, and what a trigger or a cascade has changed is found by the next reading.
 */
final class SqlUndo {
    private static final int MOST_ROUNDS = 12;

    private final SqlSession session;
    private final SqlDialect dialect;
    private final SqlReader reader;
    private final UnsavedObjects unsaved;
    private final SqlState start;
    private final SqlState target;
    private final RowStatements sql;
    private final Set<List<String>> kept;
    private final Consumer<ObjectName> beforeReinsert;

    /** Some rows cannot be written back. The message says why, and what to do. The transaction must be rolled back. */
    static final class Stuck extends RuntimeException {

        private static final long serialVersionUID = 1L;

        final transient List<RowChange> edits;

        Stuck(List<RowChange> edits, String reason) {
            super(reason);
            this.edits = edits;
        }

        static String refused(String state) {
            return "the database refuses to write a row back, with SQL state " + state
                    + ". Let the test's user own the table, and run the test without a trigger that forbids this";
        }
    }

    /** Another transaction holds a lock that the undo of a row needs. */
    static final class Locked extends SQLException {
        private static final long serialVersionUID = 1L;

        final transient RowChange edit;

        private Locked(RowChange edit, SQLException timeout) {
            super("A row is locked", timeout.getSQLState(), timeout.getErrorCode());
            this.edit = edit;
        }
    }

    private record Write(RowChange edit, String statement) {}

    /** The ways to write a row. The next one is taken when a round has not helped. */
    private enum Way {
        DIRECTLY,
        /** Opens a cycle of foreign keys, and frees unique values. The next round fills them in. */
        WITHOUT_REFERENCES,
        /** Passes by a trigger of updates, and frees unique values that cannot be null. */
        DELETED_AND_INSERTED
    }

    /**
     * @param kept the addresses of the rows that must stay as they are at the start
     * @param beforeReinsert may refuse that a row of a table is deleted and inserted in place of an update, which fires other triggers
     */
    SqlUndo(
            SqlDatabase store,
            SqlState start,
            SqlState target,
            Set<List<String>> kept,
            Consumer<ObjectName> beforeReinsert) {
        this.beforeReinsert = beforeReinsert;
        this.session = store.session;
        this.dialect = session.dialect();
        this.reader = store.reader;
        this.unsaved = store.unsaved;
        this.start = start;
        this.target = target;
        this.sql = new RowStatements(dialect);
        this.kept = kept;
    }

    /** Returns the state that it has read last, which is the target with the kept rows. The caller commits. */
    SqlState run() throws SQLException {
        List<RowChange> edits = edits(start);
        return edits.isEmpty()
                ? start
                : unsaved.sparingLargeObjects(() -> run(edits), () -> destroysLargeObject(edits));
    }

    private Stuck destroysLargeObject(List<RowChange> edits) {
        List<RowChange> referring = edits.stream()
                .filter(edit -> start.shapeOf(edit.table()).columns().stream()
                        .anyMatch(column -> column.type().equals("oid")))
                .toList();
        return new Stuck(
                referring.isEmpty() ? edits : referring,
                "the undo fires a trigger that deletes or changes a large object of the test."
                        + " Run the test without that trigger, or as the owner of its table");
    }

    private SqlState run(List<RowChange> all) throws SQLException {
        List<RowChange> edits = all;
        Set<SqlShape> tables =
                edits.stream().map(edit -> start.shapeOf(edit.table())).collect(Collectors.toSet());
        requireUnchanged(edits);
        List<String> afterwards = dialect.loosen(session, tables, !kept.isEmpty());
        session.takeRefusal();
        SqlState state = start;
        Set<List<String>> tried = new HashSet<>();
        int way = 0;
        for (int round = 0; !edits.isEmpty(); round++) {
            if (round == MOST_ROUNDS) {
                String refusal = session.takeRefusal();
                throw new Stuck(edits, refusal.isEmpty() ? whyItDiffers(edits.getFirst()) : Stuck.refused(refusal));
            }
            boolean isStuck = edits.stream().allMatch(edit -> tried.contains(edit.address()));
            boolean mayTryOtherWay = round % 2 == 1 && (isStuck || round > 2);
            // A cascade from a deleted row into a table that cannot be read would go unnoticed.
            int otherWays = state.unread().isEmpty() ? 2 : 1;
            apply(edits, mayTryOtherWay ? Way.values()[1 + way++ % otherWays] : Way.DIRECTLY, tried);
            dialect.runDeferredTriggers(session);
            edits.forEach(edit -> tried.add(edit.address()));
            state = round == 0 && isDoneBy(edits)
                    ? target.withoutVersions()
                    : reader.read(state.withoutVersions(), new Budget());
            edits = edits(state);
        }
        for (String statement : afterwards) {
            session.execute(statement);
        }
        return state;
    }

    private String whyItDiffers(RowChange edit) {
        Map<String, String> found = Objects.requireNonNullElse(edit.before(), edit.row());
        Optional<Column> column = start.shapeOf(edit.table()).columns().stream()
                .filter(one -> !Objects.equals(found.get(one.name()), edit.row().get(one.name())))
                .findFirst();
        return column.map(one -> "its column " + one.field()).orElse("a row")
                + " reads differently after it was written back. "
                + (dialect.product() == SqlProduct.MYSQL
                                && column.filter(one -> one.type().equals("json"))
                                        .isPresent()
                        ? "MySQL does that to a decimal in JSON_OBJECT; let the application send the JSON as text"
                        : "If a trigger or a rule does that, run the test without it"
                                + (dialect.product() == SqlProduct.POSTGRESQL ? ", or as the owner of the table" : ""));
    }

    /** Returns true if the edited rows alone show that the target is reached, which spares a scan of large tables. */
    private boolean isDoneBy(List<RowChange> edits) throws SQLException {
        if (!kept.isEmpty()
                || !start.unread().isEmpty()
                || !start.tables().keySet().equals(target.tables().keySet())
                || dialect.mayPassWritesOn(session)) {
            return false;
        }
        for (RowChange edit : edits) {
            SqlShape table = start.shapeOf(edit.table());
            if (table.keys().isEmpty() || exists(table, edit.row(), "") != (edit.after() != null)) {
                return false;
            }
        }
        return true;
    }

    private boolean exists(SqlShape table, Map<String, String> row, String lock) throws SQLException {
        return !session.query("SELECT 1 FROM " + dialect.from(table) + " WHERE " + sql.condition(table, row) + lock)
                .isEmpty();
    }

    /** MySQL writes to the newest rows, while the others refuse to write to a row that is newer than the snapshot. */
    private void requireUnchanged(List<RowChange> edits) throws SQLException {
        for (RowChange edit : dialect.product() == SqlProduct.MYSQL ? edits : List.<RowChange>of()) {
            Map<String, String> row = edit.before();
            if (row != null && !locking(edit, () -> exists(start.shapeOf(edit.table()), row, " FOR UPDATE"))) {
                throw new SQLException("Somebody has changed a row since the snapshot", "40001");
            }
        }
    }

    private static <T> T locking(RowChange edit, SqlSession.Work<T> work) throws SQLException {
        try {
            return work.run();
        } catch (SQLException e) {
            throw SqlSession.isLockTimeout(e) ? new Locked(edit, e) : e;
        }
    }

    /** Returns what is left to do. A kept row must stay as it was at the start. */
    private List<RowChange> edits(SqlState state) throws SQLException {
        for (String table : state.unread().keySet()) {
            if (!target.unread().containsKey(table)
                    && (target.tables().containsKey(table) || start.tables().containsKey(table))) {
                throw new SQLException("A table cannot be read", "55006");
            }
        }
        List<RowChange> edits = Stream.concat(
                        state.changesTo(target).stream()
                                .filter(edit -> !kept.contains(edit.address()))
                                // A row that is merged from two has computed values that neither had.
                                .filter(edit -> edit.after() == null
                                        || !target.shapeOf(edit.table()).isOnlyComputed(edit)),
                        state.changesTo(start).stream()
                                .filter(edit -> kept.contains(edit.address())
                                        || target.unread().containsKey(edit.table())))
                .toList();
        for (String table : edits.stream().map(RowChange::table).distinct().toList()) {
            SqlRows now = state.tables().get(table);
            SqlRows wanted = target.tables().get(table);
            List<RowChange> ofTable =
                    edits.stream().filter(edit -> edit.table().equals(table)).toList();
            if (now == null
                    || (wanted != null
                            && wanted.size() > 0
                            && !wanted.shape().columns().equals(now.shape().columns()))) {
                throw new Stuck(
                        ofTable,
                        "it was dropped or has other columns now. Create the schema before the test, and keep it");
            } else if (!now.shape().isTransactional()) {
                throw new Stuck(ofTable, WayBack.NO_TRANSACTIONS);
            }
        }
        return edits;
    }

    private void apply(List<RowChange> edits, Way way, Set<List<String>> tried) throws SQLException {
        List<Write> first = new ArrayList<>();
        List<Write> inserts = new ArrayList<>();
        List<Write> updates = new ArrayList<>();
        List<Write> deletes = new ArrayList<>();
        Map<String, Set<String>> references = new HashMap<>();
        for (RowChange edit : edits) {
            SqlShape table = start.shapeOf(edit.table());
            Map<String, String> before = edit.before();
            Map<String, String> after = edit.after();
            Way taken = tried.contains(edit.address()) ? way : Way.DIRECTLY;
            if (taken == Way.WITHOUT_REFERENCES) {
                if (!references.containsKey(edit.table())) {
                    references.put(edit.table(), nullableReferences(table));
                }
                after = new HashMap<>(edit.row());
                after.keySet().removeAll(references.getOrDefault(edit.table(), Set.of()));
            }
            if (before != null && after != null && taken == Way.DELETED_AND_INSERTED) {
                beforeReinsert.accept(table.name());
                first.add(new Write(edit, sql.delete(table, before)));
                before = null;
            }
            if (before == null) {
                inserts.add(new Write(edit, sql.insert(table, Objects.requireNonNull(after))));
            } else if (after == null) {
                deletes.add(new Write(edit, sql.delete(table, before)));
            } else if (!after.equals(before)) {
                updates.add(new Write(edit, sql.update(table, before, after)));
            }
        }
        // A row often refers to an older one, so the newest is deleted first.
        Collections.reverse(deletes);
        List<Write> statements = Stream.of(first, inserts, updates, deletes)
                .flatMap(List::stream)
                .toList();
        for (int count = Integer.MAX_VALUE; statements.size() < count; ) {
            count = statements.size();
            List<Write> refused = new ArrayList<>();
            for (Write write : statements) {
                if (locking(write.edit(), () -> session.attempt(write.statement())) < 0) {
                    refused.add(write);
                }
            }
            statements = refused;
        }
    }

    /** Returns the columns of foreign keys and unique indexes that may be null. */
    private Set<String> nullableReferences(SqlShape table) throws SQLException {
        DatabaseMetaData about = session.connection().getMetaData();
        String catalog = session.connection().getCatalog();
        ObjectName name = table.name();
        Set<String> names = new HashSet<>();
        try (ResultSet keys = about.getImportedKeys(catalog, name.owner(), name.name());
                ResultSet unique = about.getIndexInfo(catalog, name.owner(), name.name(), true, true)) {
            while (keys.next()) {
                names.add(keys.getString("FKCOLUMN_NAME"));
            }
            while (unique.next()) {
                names.add(unique.getString("COLUMN_NAME"));
            }
        }
        names.retainAll(table.columns().stream()
                .filter(Column::isNullable)
                .map(Column::name)
                .toList());
        return names;
    }
}
