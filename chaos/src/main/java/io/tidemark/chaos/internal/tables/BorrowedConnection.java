package io.tidemark.chaos.internal.tables;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;

/** A connection while a reader has it to itself. It may belong to a pool, so it gets its settings back. */
public final class BorrowedConnection {
    private static final int VALIDATION_SECONDS = 2;

    private final Connection connection;
    private final boolean wasAutoCommit;
    private final int ownIsolation;
    private final int ownTimeoutMs;
    private final OptionalInt isolation;

    /** @param required the isolation level; if empty, any will do that sees only committed rows and locks none */
    public BorrowedConnection(Connection connection, OptionalInt required) throws SQLException {
        this.connection = connection;
        this.wasAutoCommit = connection.getAutoCommit();
        this.ownIsolation = connection.getTransactionIsolation();
        this.ownTimeoutMs = connection.getNetworkTimeout();
        boolean isUnfit = ownIsolation == Connection.TRANSACTION_READ_UNCOMMITTED
                || ownIsolation == Connection.TRANSACTION_SERIALIZABLE;
        this.isolation =
                required.isEmpty() && isUnfit ? OptionalInt.of(Connection.TRANSACTION_READ_COMMITTED) : required;
    }

    public Connection jdbc() {
        return connection;
    }

    /** Returns the isolation level that it had before. */
    public int ownIsolation() {
        return ownIsolation;
    }

    public void begin(int timeoutMs) throws SQLException {
        connection.setNetworkTimeout(Runnable::run, timeoutMs);
        // Only within a transaction does PostgreSQL send the rows in parts.
        connection.setAutoCommit(false);
        connection.rollback();
        if (isolation.isPresent()) {
            connection.setTransactionIsolation(isolation.getAsInt());
        }
    }

    /** Without it, a driver has all rows in memory before the first one is counted. */
    public void fetchInParts(Statement statement, int rows) throws SQLException {
        boolean isConnectorJ = connection.getMetaData().getDriverName().startsWith("MySQL");
        statement.setFetchSize(isConnectorJ ? Integer.MIN_VALUE : Math.max(1, rows));
    }

    /** Runs a query, and closes the statement. Returns empty text for NULL. */
    public static List<List<String>> rowsOf(Statement statement, String sql) throws SQLException {
        List<List<String>> rows = new ArrayList<>();
        try (statement;
                ResultSet found = statement.executeQuery(sql)) {
            int width = found.getMetaData().getColumnCount();
            while (found.next()) {
                List<String> row = new ArrayList<>();
                while (row.size() < width) {
                    row.add(Objects.requireNonNullElse(found.getString(row.size() + 1), ""));
                }
                rows.add(row);
            }
        }
        return rows;
    }

    /** Throws the failure of a statement if it has cost the connection. */
    public void requireValid(SQLException failure) throws SQLException {
        if (!connection.isValid(VALIDATION_SECONDS)) {
            throw failure;
        }
    }

    /** The caller has ended the transaction. */
    public void restoreSettings() throws SQLException {
        if (isolation.isPresent()) {
            connection.setTransactionIsolation(ownIsolation);
        }
        connection.setAutoCommit(wasAutoCommit);
        connection.setNetworkTimeout(Runnable::run, ownTimeoutMs);
    }
}
