package io.tidemark.chaos.internal.stores;

import io.tidemark.chaos.internal.tables.ObjectName;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Watches a database on a connection of its own. It holds a snapshot, and reads tables only if the server has had a write since, so
 * the usual cost does not depend on their size. Sequences have no snapshot, so it reads their positions each time.
 */
final class SqlWatch implements OtherSessions.Watch, AutoCloseable {
    private final SqlSession session;
    private final SqlReader reader;
    private final Supplier<SqlState> known;
    private final Set<ObjectName> sequences = ConcurrentHashMap.newKeySet();
    private Optional<List<List<String>>> mark = Optional.empty();
    private Optional<Map<ObjectName, String>> positions = Optional.empty();
    private boolean isStarted;

    /** @param known gives a recent state, whose rows need not be fetched again */
    SqlWatch(SqlSession session, SqlReader reader, Supplier<SqlState> known) {
        this.session = session.another();
        this.reader = reader.on(this.session);
        this.known = known;
    }

    /** Fails if the login allows no further connection. */
    void connect() {
        session.retrying("Opening a second connection to", this::readMark);
    }

    /** Watches a sequence too, from the next start on. */
    void include(ObjectName sequence) {
        sequences.add(sequence);
    }

    /** Returns the change that stands for a draw from a sequence. No table has its name. */
    static RowChange drawFrom(ObjectName sequence) {
        return new RowChange("", sequence.toString(), Map.of(), Map.of());
    }

    static boolean isOfDraws(String table) {
        return table.isEmpty();
    }

    @Override
    public void start() {
        session.rollBack();
        positions = readPositions();
        isStarted = true;
        try {
            session.begin();
            session.dialect().begin(session);
            mark = Optional.of(readMark());
        } catch (SQLException e) {
            mark = Optional.empty();
            session.close();
        }
    }

    @Override
    public List<RowChange> stop() {
        if (!isStarted) {
            return List.of();
        }
        isStarted = false;
        List<RowChange> changes = new ArrayList<>(changedRows());
        Map<ObjectName, String> now = readPositions().orElse(Map.of());
        // A position that cannot be read counts as moved.
        for (ObjectName sequence : positions.map(Map::keySet).orElse(sequences)) {
            if (positions.isEmpty() || !Objects.equals(positions.get().get(sequence), now.get(sequence))) {
                changes.add(drawFrom(sequence));
            }
        }
        return changes;
    }

    /** It has a transaction of its own, because the reading locks each sequence. Returns nothing if it fails. */
    private Optional<Map<ObjectName, String>> readPositions() {
        if (sequences.isEmpty()) {
            return Optional.of(Map.of());
        }
        try {
            return Optional.of(session.retrying("Reading the sequences of", () -> {
                session.dialect().begin(session);
                return session.query(session.dialect().positions(sequences)).stream()
                        .collect(Collectors.toMap(row -> ObjectName.at(row, 0), row -> row.get(2)));
            }));
        } catch (CannotRestore e) {
            return Optional.empty();
        }
    }

    private List<RowChange> changedRows() {
        try {
            if (mark.isEmpty() || mark.get().equals(readMark())) {
                return List.of();
            }
            SqlState before = reader.readAll(known.get().withoutVersions(), new Budget());
            session.begin();
            return before.changesTo(reader.begin(before.withoutVersions(), new Budget()));
        } catch (SQLException e) {
            // For this time, only the reach and the row counts tell who has written.
            return List.of();
        } finally {
            mark = Optional.empty();
            session.rollBack();
        }
    }

    /**
     * Returns the sessions that wait for a lock. Call it while the watch is stopped.
     *
     * @throws CannotRestore if the server does not tell, because the undo could then take back the write of such a session
     */
    List<LockWait> lockWaits() {
        session.rollBack();
        return session.retrying(
                "Asking for the sessions that wait for a lock in",
                () -> session.dialect().lockWaits(session));
    }

    private List<List<String>> readMark() throws SQLException {
        return session.query(session.dialect().writeMark());
    }

    @Override
    public void close() {
        session.close();
    }
}
