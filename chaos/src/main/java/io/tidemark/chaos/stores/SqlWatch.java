package io.tidemark.chaos.stores;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Watches a database on a connection of its own. It holds a snapshot, and reads tables only if the server has had a write since, so
 * the usual cost does not depend on their size.
 */
final class SqlWatch implements OtherSessions.Watch, AutoCloseable {
    private final SqlSession session;
    private final SqlReader reader;
    private final Supplier<SqlState> known;
    private Optional<List<List<String>>> mark = Optional.empty();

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

    @Override
    public void start() {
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

    private List<List<String>> readMark() throws SQLException {
        return session.query(session.dialect().writeMark());
    }

    @Override
    public void close() {
        session.close();
    }
}
