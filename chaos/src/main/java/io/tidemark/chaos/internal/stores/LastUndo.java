package io.tidemark.chaos.internal.stores;

import io.tidemark.chaos.internal.tables.ObjectName;
import io.tidemark.chaos.internal.time.SystemTime;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Comes as near to the end of the test as it can. A row that is somebody else's stays. A new one that was written at the moment of the
 * application's write gives way only to a row of the test that has the same unique key. The caller commits.
 */
final class LastUndo {
    /** How long it waits for the locks of other transactions, before it goes on without the locked rows. */
    private static final Duration FOR_LOCKS = Duration.ofSeconds(10);

    /** Each locked row costs a timeout, so after this number it leaves out the whole table. */
    private static final int MOST_LOCKED_ROWS = 3;

    private final SqlDatabase store;
    private final SqlSession session;
    private final List<ForeignKey> foreignKeys;
    private final SqlState now;
    private final SqlState wanted;
    private final List<RowChange> merged;
    private final long startNanos;
    private final List<RowChange> edits;
    private final List<RowChange> displaced = new ArrayList<>();
    private final List<RowChange> locked = new ArrayList<>();
    private String obstacle = "";

    /**
     * @param merged the wanted rows that have values of somebody else. They keep the rows that they refer to
     * @param startNanos when the first attempt has begun
     */
    LastUndo(
            SqlDatabase store,
            List<ForeignKey> foreignKeys,
            SqlState now,
            SqlState wanted,
            List<RowChange> merged,
            long startNanos) {
        this.store = store;
        this.session = store.session;
        this.foreignKeys = foreignKeys;
        this.now = now;
        this.wanted = wanted;
        this.merged = merged;
        this.startNanos = startNanos;
        this.edits = now.changesTo(wanted);
    }

    /**
     * @param foreign the changes that are known to be somebody else's. A new row among them keeps the rows that it refers to.
     * @param doubtful those that may be
     */
    SqlState run(List<RowChange> foreign, List<RowChange> doubtful) throws SQLException {
        List<RowChange> kept =
                Stream.concat(foreign.stream(), doubtful.stream()).toList();
        Savepoint start = session.connection().setSavepoint();
        SqlState undone = undoExcept(kept);
        Set<List<String>> edited = RowChange.addressesOf(edits);
        doubtful.stream()
                .filter(change -> change.before() == null && edited.contains(change.address()))
                .forEach(displaced::add);
        if (obstacle.isEmpty() || displaced.isEmpty()) {
            return undone;
        }
        session.connection().rollback(start);
        forgetThoseThatFit(undoExcept(RowChange.without(kept, displaced)));
        session.connection().rollback(start);
        return undoExcept(RowChange.without(kept, displaced));
    }

    /** Returns why a row could not be written back. */
    Optional<String> obstacle() {
        return Optional.of(obstacle).filter(reason -> !reason.isEmpty());
    }

    /** Adds the new rows and their parents to the test's rows, so that the database tells which of them collide. */
    private void forgetThoseThatFit(SqlState undone) throws SQLException {
        RowStatements sql = new RowStatements(session.dialect());
        Set<List<String>> needed = withParents(displaced, List.of());
        List<RowChange> rest = new ArrayList<>(now.changesTo(undone).stream()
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
        Set<List<String>> kept = withParents(changes, merged);
        obstacle = "";
        while (true) {
            kept.addAll(RowChange.addressesOf(locked));
            if (!locked.isEmpty()) {
                noteObstacle(
                        locked.getFirst(), "another transaction locks its rows. End that transaction before the test");
            }
            Savepoint start = session.connection().setSavepoint();
            try {
                return new SqlUndo(store, now, wanted, kept, table -> {}).run();
            } catch (SqlUndo.Locked e) {
                session.recover(start, e);
                if (SystemTime.hasPassed(FOR_LOCKS, startNanos)) {
                    if (kept.contains(e.edit.address())) {
                        throw e;
                    }
                    locked.add(e.edit);
                    if (locked.size() >= MOST_LOCKED_ROWS) {
                        edits.stream()
                                .filter(edit -> edit.table().equals(e.edit.table()))
                                .forEach(locked::add);
                    }
                }
            } catch (SqlUndo.Stuck e) {
                session.connection().rollback(start);
                noteObstacle(e.edits.getFirst(), String.valueOf(e.getMessage()));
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

    private void noteObstacle(RowChange edit, String reason) {
        obstacle =
                obstacle.isEmpty() ? "The table " + edit.table() + " cannot be restored, because " + reason : obstacle;
    }

    /** Returns the addresses of these rows, and of those that they or further rows refer to and that the undo would take away. */
    private Set<List<String>> withParents(List<RowChange> changes, List<RowChange> further) {
        Set<List<String>> all = RowChange.addressesOf(changes);
        List<RowChange> children =
                Stream.concat(changes.stream(), further.stream()).toList();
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
                        .forEach(edit -> parents.add(edit.reversed()));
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
