package io.tidemark.effects;

import java.sql.Connection;
import java.sql.SQLException;

/** Sets up a connection so that it sees only committed rows, locks none, and gets them in parts. It may belong to a pool. */
final class ReadingSession {
    private final Connection connection;
    private final boolean isAutoCommit;
    private final int isolation;
    private final int networkTimeoutMs;

    /** Notes the settings that the connection has. */
    ReadingSession(Connection connection) throws SQLException {
        this.connection = connection;
        this.isAutoCommit = connection.getAutoCommit();
        this.isolation = connection.getTransactionIsolation();
        this.networkTimeoutMs = connection.getNetworkTimeout();
    }

    void begin(int timeoutMs) throws SQLException {
        connection.setNetworkTimeout(Runnable::run, timeoutMs);
        // Only within a transaction does PostgreSQL send the rows in parts.
        connection.setAutoCommit(false);
        connection.rollback();
        if (hasUnfitIsolation()) {
            connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        }
    }

    /** These levels see what is not committed, or lock rows. */
    private boolean hasUnfitIsolation() {
        return isolation == Connection.TRANSACTION_READ_UNCOMMITTED || isolation == Connection.TRANSACTION_SERIALIZABLE;
    }

    /** Ends the transaction, and gives the connection its settings back. */
    void end() throws SQLException {
        if (!connection.isClosed()) {
            connection.rollback();
            if (hasUnfitIsolation()) {
                connection.setTransactionIsolation(isolation);
            }
            connection.setAutoCommit(isAutoCommit);
            connection.setNetworkTimeout(Runnable::run, networkTimeoutMs);
        }
    }
}
