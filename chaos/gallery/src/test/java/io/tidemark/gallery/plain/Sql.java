package io.tidemark.gallery.plain;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.util.ArrayList;
import java.util.List;

/** A connection to a database, whose statements take effect with {@link #commit}. */
public final class Sql implements AutoCloseable {
    private final Connection connection;

    public Sql(String jdbcUrl) throws SQLException {
        this(jdbcUrl, false);
    }

    public Sql(String jdbcUrl, boolean autoCommit) throws SQLException {
        connection = DriverManager.getConnection(jdbcUrl);
        connection.setAutoCommit(autoCommit);
    }

    /** Returns the number of changed rows. */
    public int update(String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            return statement.executeUpdate();
        }
    }

    /** Returns false if the row was there already. */
    boolean insertIfAbsent(String sql, Object... parameters) throws SQLException {
        try {
            return update(sql, parameters) == 1;
        } catch (SQLIntegrityConstraintViolationException duplicate) {
            return false;
        }
    }

    /** Returns the first column of the result. */
    public List<String> query(String sql) {
        try (PreparedStatement statement = connection.prepareStatement(sql);
                ResultSet rows = statement.executeQuery()) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        } catch (SQLException e) {
            throw new IllegalStateException("Cannot run [" + sql + "]", e);
        }
    }

    void commit() throws SQLException {
        if (!connection.getAutoCommit()) {
            connection.commit();
        }
    }

    void rollback() throws SQLException {
        connection.rollback();
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
