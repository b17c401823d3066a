package io.tidemark.chaos.stores;

import io.tidemark.tables.ObjectName;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Comes as near to the end of the test as it can, without changing a row that is or may be somebody else's. The caller commits. */
final class LastUndo {
    private final SqlSession session;
    private final SqlReader reader;
    private final List<ForeignKey> foreignKeys;
    private final SqlState now;
    private final SqlState wanted;
    private final List<RowChange> edits;
    private final List<RowChange> displaced = new ArrayList<>();
    private String obstacle = "";

    LastUndo(SqlSession session, SqlReader reader, List<ForeignKey> foreignKeys, SqlState now, SqlState wanted) {
        this.session = session;
        this.reader = reader;
        this.foreignKeys = foreignKeys;
        this.now = now;
        this.wanted = wanted;
        this.edits = now.changesTo(wanted);
    }

    /**
     * @param foreign the changes that are known to be somebody else's
     * @param doubtful those that may be. Such a row gives way only to a row of the test that has the same unique key.
     */
    SqlState run(List<RowChange> foreign, List<RowChange> doubtful) throws SQLException {
        List<RowChange> kept = new ArrayList<>(foreign);
        displaced.addAll(
                doubtful.stream().filter(change -> change.before() == null).toList());
        if (!displaced.isEmpty()) {
            Savepoint start = session.connection().setSavepoint();
            undoExcept(foreign);
            forgetThoseThatFit();
            session.connection().rollback(start);
        }
        kept.addAll(RowChange.without(doubtful, displaced));
        return undoExcept(kept);
    }

    /** Returns the doubtful rows that had to give way. */
    List<RowChange> displaced() {
        return displaced;
    }

    /** Returns why a row could not be written back; empty if all could. */
    String obstacle() {
        return obstacle;
    }

    /** Adds the doubtful rows and their parents to the test's rows, so that the database tells which of them collide. */
    private void forgetThoseThatFit() throws SQLException {
        RowStatements sql = new RowStatements(session.dialect());
        Set<List<String>> needed = withParents(displaced);
        List<RowChange> rest = new ArrayList<>(edits.stream()
                .filter(edit -> edit.after() == null && needed.contains(edit.address()))
                .toList());
        session.dialect().requireForeignKeys(session);
        for (int count = Integer.MAX_VALUE; rest.size() < count; ) {
            count = rest.size();
            for (Iterator<RowChange> each = rest.iterator(); each.hasNext(); ) {
                RowChange edit = each.next();
                if (session.attempt(sql.insert(now.shapeOf(edit.table()), edit.row())) >= 0
                        || !session.takeRefusal().startsWith("23")) {
                    each.remove();
                }
            }
        }
        Set<List<String>> colliding = RowChange.addressesOf(rest);
        displaced.removeIf(change -> !colliding.contains(change.address()));
    }

    private SqlState undoExcept(List<RowChange> changes) throws SQLException {
        Set<List<String>> kept = withParents(changes);
        obstacle = "";
        while (true) {
            Savepoint start = session.connection().setSavepoint();
            try {
                return new SqlUndo(session, reader, now, wanted, kept).run();
            } catch (SqlUndo.Stuck e) {
                session.connection().rollback(start);
                obstacle = obstacle.isEmpty()
                        ? "The table " + e.edits.get(0).table() + " cannot be restored, because " + e.getMessage()
                        : obstacle;
                Set<List<String>> failed = RowChange.addressesOf(e.edits);
                List<RowChange> stuck = edits.stream()
                        .filter(edit -> failed.contains(edit.address()))
                        .toList();
                if (!kept.addAll(RowChange.addressesOf(stuck))) {
                    return now;
                }
            }
        }
    }

    /** Returns the addresses of these rows, and of those that they refer to and that the undo would take away. */
    private Set<List<String>> withParents(List<RowChange> changes) {
        Set<List<String>> all = RowChange.addressesOf(changes);
        List<RowChange> children = changes;
        while (!children.isEmpty()) {
            List<RowChange> parents = new ArrayList<>();
            for (ForeignKey key : foreignKeys) {
                Set<List<String>> references = in(key.child(), children)
                        .flatMap(child -> key.referenceOf(child.after()))
                        .collect(Collectors.toSet());
                in(key.parent(), edits)
                        .filter(edit ->
                                edit.before() != null && key.changedKeysOf(edit).anyMatch(references::contains))
                        .filter(edit -> !all.contains(edit.address()))
                        .forEach(edit ->
                                parents.add(new RowChange(edit.table(), edit.id(), edit.after(), edit.before())));
            }
            all.addAll(RowChange.addressesOf(parents));
            children = parents;
        }
        return all;
    }

    private Stream<RowChange> in(ObjectName table, List<RowChange> changes) {
        return changes.stream()
                .filter(change -> now.tables().containsKey(change.table())
                        && now.shapeOf(change.table()).name().equals(table));
    }
}
