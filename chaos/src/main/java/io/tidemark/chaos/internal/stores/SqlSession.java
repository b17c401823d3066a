package io.tidemark.chaos.internal.stores;

import io.tidemark.chaos.internal.engine.run.DatabaseLogins;
import io.tidemark.chaos.internal.tables.BorrowedConnection;
import io.tidemark.chaos.internal.tables.SqlProduct;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connection to one database. It stays open, so that a database in memory lasts, and is replaced when it breaks. */
public final class SqlSession implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SqlSession.class);
    private static final int SILENCE_MS = 60_000;

    private final String name;
    private final DatabaseLogins.Login login;
    private final StoreHosts hosts;
    private @Nullable Open open;
    private String refusedState = "";

    /** @param resets the statements that take back what the dialect has set up */
    private record Open(BorrowedConnection borrowed, SqlDialect dialect, List<String> resets) {}

    interface Work<T> {
        T run() throws SQLException;
    }

    public SqlSession(String name, DatabaseLogins.Login login, StoreHosts hosts) {
        this.name = name;
        this.login = login;
        this.hosts = hosts;
    }

    String name() {
        return name;
    }

    BorrowedConnection borrowed() {
        return Objects.requireNonNull(open).borrowed();
    }

    Connection connection() {
        return borrowed().jdbc();
    }

    SqlDialect dialect() {
        return Objects.requireNonNull(open).dialect();
    }

    /** Does the work, and rolls back what it has not committed. After an error of the database it is done again. */
    <T> T retrying(String job, Work<T> work) {
        for (int attempt = 1; ; attempt++) {
            try {
                if (open == null) {
                    connect();
                }
                return work.run();
            } catch (SQLException e) {
                if (attempt == SavedStore.MOST_ATTEMPTS) {
                    throw new CannotRestore(job + " the database " + name + " has failed " + attempt
                            + " times, at last with SQL state " + e.getSQLState() + " and error code "
                            + e.getErrorCode()
                            + ". Check that it runs, and that no open transaction holds locks."
                            + " The login must be in its URL, or come from ReplayedStore.database");
                }
            } finally {
                rollBack();
            }
        }
    }

    /** Returns a further session with the same login. */
    SqlSession another() {
        return new SqlSession(name, login, hosts);
    }

    /** Ends the open transaction, and connects if that is necessary. */
    void begin() throws SQLException {
        rollBack();
        if (open == null) {
            connect();
        }
    }

    /** Returns true if a transaction of this login keeps its first snapshot, unless it asks for another isolation level. */
    boolean keepsSnapshotsByDefault() {
        return borrowed().ownIsolation() > Connection.TRANSACTION_READ_COMMITTED;
    }

    /** Returns the product, the database and its address. */
    String describe() throws SQLException {
        DatabaseMetaData about = connection().getMetaData();
        return "the " + about.getDatabaseProductName() + " database "
                + connection().getCatalog() + ", " + StoreHosts.placeOf(name, String.valueOf(about.getURL()));
    }

    void rollBack() {
        try {
            if (open != null) {
                connection().rollback();
            }
        } catch (SQLException e) {
            close();
        }
    }

    private void connect() throws SQLException {
        Connection connection = login.connect();
        boolean isReady = false;
        try {
            List<InetSocketAddress> addresses = StoreHosts.addressesOf(
                    name, String.valueOf(connection.getMetaData().getURL()));
            SqlDialect dialect = dialectOf(connection);
            hosts.require(name, addresses, () -> clientPortOf(connection, dialect));
            Open fresh = new Open(
                    new BorrowedConnection(connection, OptionalInt.of(dialect.isolation())),
                    dialect,
                    new ArrayList<>());
            open = fresh;
            fresh.borrowed().begin(SILENCE_MS);
            fresh.resets().addAll(dialect.prepare(this));
            connection.rollback();
            isReady = true;
        } finally {
            if (!isReady) {
                close();
                connection.close();
            }
        }
    }

    /** Returns the port from which the server sees a connection, if it tells. */
    static OptionalInt clientPortOf(Connection connection, SqlDialect dialect) {
        try {
            String client = BorrowedConnection.rowsOf(connection.createStatement(), dialect.client())
                    .getFirst()
                    .getFirst();
            if (!connection.getAutoCommit()) {
                connection.rollback();
            }
            return OptionalInt.of(Integer.parseInt(client.substring(client.lastIndexOf(':') + 1)));
        } catch (SQLException | NumberFormatException e) {
            return OptionalInt.empty();
        }
    }

    /** The other readers accept any version of a product. */
    private SqlDialect dialectOf(Connection connection) throws SQLException {
        SqlProduct product = SqlProduct.of(connection).orElse(null);
        DatabaseMetaData about = connection.getMetaData();
        int version = about.getDatabaseMajorVersion();
        if (product == SqlProduct.H2 && version >= 2) {
            return new H2Dialect();
        } else if (product == SqlProduct.POSTGRESQL && version >= 12) {
            return new PostgresDialect();
        } else if (product == SqlProduct.MYSQL) {
            return new MySqlDialect();
        }
        throw new CannotRestore("The database " + name + " is " + about.getDatabaseProductName() + " " + version
                + ". A replay can undo changes in H2 2, PostgreSQL 12 or later, MySQL and MariaDB."
                + " For another store, give it functions that read and reset it");
    }

    Statement statement() throws SQLException {
        Statement statement = connection().createStatement();
        statement.setEscapeProcessing(false);
        return statement;
    }

    /** Returns empty text for NULL. */
    List<List<String>> query(String sql) throws SQLException {
        return BorrowedConnection.rowsOf(statement(), sql);
    }

    /** Returns the first value of the first row. */
    String value(String sql) throws SQLException {
        return query(sql).getFirst().getFirst();
    }

    /** Returns the number of rows that it has changed. */
    int execute(String sql) throws SQLException {
        try (Statement statement = statement()) {
            return statement.execute(sql) ? 0 : Math.max(0, statement.getUpdateCount());
        }
    }

    /** Like {@link #execute}, but returns -1 if the database refuses the statement. The transaction goes on. */
    int attempt(String sql) throws SQLException {
        Savepoint before = connection().setSavepoint();
        try {
            int count = execute(sql);
            connection().releaseSavepoint(before);
            return count;
        } catch (SQLException e) {
            // These say that another transaction is in the way.
            if (isLockTimeout(e)
                    || String.valueOf(e.getSQLState()).matches("40...|90131")
                    || e.getErrorCode() == 1020) {
                throw e;
            }
            recover(before, e);
            refusedState = String.valueOf(e.getSQLState());
            return -1;
        }
    }

    /** Returns true if a statement has waited in vain for a lock. A rollback to a savepoint lets its transaction go on. */
    static boolean isLockTimeout(SQLException error) {
        return String.valueOf(error.getSQLState()).matches("55P03|HYT00") || error.getErrorCode() == 1205;
    }

    /** Like {@link #query}, but returns nothing if the database refuses it or a lock is in the way. The transaction goes on. */
    Optional<List<List<String>>> queryIfPossible(String sql) throws SQLException {
        Savepoint before = connection().setSavepoint();
        try {
            return Optional.of(query(sql));
        } catch (SQLException e) {
            recover(before, e);
            return Optional.empty();
        }
    }

    /** Returns the SQL state of the last statement that was refused since the last call; empty if none was. */
    String takeRefusal() {
        String state = refusedState;
        refusedState = "";
        return state;
    }

    /** Lets the transaction go on after an error, or throws the error if the transaction or the connection is lost. */
    void recover(Savepoint before, SQLException error) throws SQLException {
        try {
            connection().rollback(before);
        } catch (SQLException e) {
            throw error;
        }
        borrowed().requireValid(error);
    }

    @Override
    public void close() {
        Open last = open;
        if (last == null) {
            return;
        }
        try (Connection connection = last.borrowed().jdbc()) {
            connection.rollback();
            for (String reset : last.resets()) {
                execute(reset);
            }
            last.borrowed().restoreSettings();
        } catch (SQLException e) {
            LOG.debug("The connection to {} was broken, with SQL state {}", name, e.getSQLState());
        } finally {
            open = null;
        }
    }
}
