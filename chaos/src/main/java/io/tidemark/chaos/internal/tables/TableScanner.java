package io.tidemark.chaos.internal.tables;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Passes the committed rows of single tables to a caller, one at a time, and keeps none. It only selects, and each call has a
 * transaction of its own. Dates and times have the form of ISO 8601. Used by one thread at a time.
 *
 * <p>The message of an {@link SQLException} may quote a secret.
 */
public final class TableScanner implements AutoCloseable {
    /** The longest time for one table. */
    public static final int SCAN_SECONDS = 60;

    private final BorrowedConnection borrowed;
    private final SqlProduct product;
    private final boolean readsTimes;
    private final Map<ObjectName, TableQuery> queries = new HashMap<>();

    /**
     * The columns of a table.
     *
     * @param empty the table without its rows
     * @param times the names of the columns of dates and times
     * @param floats the names of the columns of floating-point numbers
     */
    public record Shape(Table empty, Set<String> times, Set<String> floats) {}

    /** Only this table cannot be read, while the connection works. The message quotes no value. */
    public static final class UnreadableException extends Exception {
        private static final long serialVersionUID = 1L;

        UnreadableException(SQLException cause) {
            super("reading it has failed with SQL state " + cause.getSQLState());
        }
    }

    interface Work<T> {
        T on(TableQuery query) throws SQLException;
    }

    /** @param readsTimes false to leave out dates and times that are no part of the primary key */
    TableScanner(Connection connection, SqlProduct product, boolean readsTimes) throws SQLException {
        this.borrowed = new BorrowedConnection(connection, OptionalInt.empty());
        this.product = product;
        this.readsTimes = readsTimes;
    }

    void begin(int timeoutMs) throws SQLException {
        borrowed.begin(timeoutMs);
    }

    /** Takes the connection until it is closed. Returns nothing if reading this kind of database could block its writers. */
    public static Optional<TableScanner> on(Connection connection) throws SQLException {
        SqlProduct product = SqlProduct.of(connection).orElse(null);
        if (product == null) {
            return Optional.empty();
        }
        TableScanner scanner = new TableScanner(connection, product, true);
        scanner.begin(SCAN_SECONDS * 1_000);
        return Optional.of(scanner);
    }

    public Catalog catalog() throws SQLException {
        return new Catalog(borrowed, product);
    }

    /** Returns the columns as they are now. It fails soon if the table is locked. */
    public Shape describe(ObjectName id, String name) throws SQLException, UnreadableException {
        return run(id, query -> {
            query.describe();
            return query.shape(name);
        });
    }

    /** Returns the number of rows, or any greater one than the most if there are more. */
    public long count(ObjectName id, int most) throws SQLException, UnreadableException {
        return run(id, query -> query.count(most, SCAN_SECONDS));
    }

    /**
     * Passes on the rows of a table that was described, in any order, until the receiver returns false.
     *
     * @return why a column was not read in full, by its name
     */
    public Map<String, String> scan(ObjectName id, int mostRows, Predicate<List<String>> receiver)
            throws SQLException, UnreadableException {
        Map<String, String> gaps = new TreeMap<>();
        boolean _ = run(id, query -> query.scan(mostRows, SCAN_SECONDS, receiver, gaps));
        return gaps;
    }

    /** Forgets the columns of all other tables. */
    void retain(Collection<ObjectName> ids) {
        queries.keySet().retainAll(ids);
    }

    <T> T run(ObjectName id, Work<T> work) throws SQLException, UnreadableException {
        T result;
        try {
            result = work.on(queries.computeIfAbsent(id, first -> new TableQuery(borrowed, product, id, readsTimes)));
        } catch (SQLException e) {
            borrowed.requireValid(e);
            borrowed.jdbc().rollback();
            throw new UnreadableException(e);
        }
        borrowed.jdbc().rollback();
        return result;
    }

    /** Ends its transaction, and gives the connection its settings back. The connection stays open. */
    @Override
    public void close() throws SQLException {
        if (!borrowed.jdbc().isClosed()) {
            borrowed.jdbc().rollback();
            borrowed.restoreSettings();
        }
    }
}
