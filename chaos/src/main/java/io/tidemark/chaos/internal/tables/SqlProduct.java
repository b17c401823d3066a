package io.tidemark.chaos.internal.tables;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** The databases whose readers take no locks on rows, and the SQL in which they differ. */
public enum SqlProduct {
    H2,
    POSTGRESQL,
    /** Also MariaDB. */
    MYSQL;

    /** The types of MySQL's tables that have rows of their own, as a list in SQL. */
    public static final String MYSQL_TABLE_TYPES = "('BASE TABLE', 'SYSTEM VERSIONED')";

    public static Optional<SqlProduct> of(Connection connection) throws SQLException {
        return switch (connection.getMetaData().getDatabaseProductName()) {
            case "H2" -> Optional.of(H2);
            case "PostgreSQL" -> Optional.of(POSTGRESQL);
            case "MySQL", "MariaDB" -> Optional.of(MYSQL);
            default -> Optional.empty();
        };
    }

    /** Returns the schemas that belong to the server, as a list in SQL. */
    public String systemSchemas() {
        return switch (this) {
            case H2 -> "('INFORMATION_SCHEMA', 'PG_CATALOG')";
            case POSTGRESQL -> "('pg_catalog', 'information_schema')";
            case MYSQL -> "('mysql', 'sys', 'performance_schema', 'information_schema')";
        };
    }

    /** Returns true if the owner of a table is a database of the server. Then there is no search path. */
    public boolean hasDatabasesAsSchemas() {
        return this == MYSQL;
    }

    /** Quotes a name in the way that is valid in every mode of a session. */
    public String quoted(String name) {
        return quoted(name, this == MYSQL ? "`" : "\"");
    }

    static String quoted(String name, String quote) {
        return quote + name.replace(quote, quote + quote) + quote;
    }

    /** H2 has no {@code LIMIT} in its modes for Oracle and SQL Server. */
    String limit(int rows) {
        return this == H2 ? " FETCH FIRST " + rows + " ROWS ONLY" : " LIMIT " + rows;
    }

    /** Selects a column so that the server replaces the end of a long value by a digest. H2 sends large objects only on demand. */
    String bounded(String column, boolean isBinary) {
        int most = Table.LONGEST_CELL;
        return switch (this) {
            case H2 -> column;
            case POSTGRESQL -> {
                String value = isBinary ? column : "CAST(" + column + " AS text)";
                String digest = isBinary ? "decode(md5(" + value + "), 'hex')" : "md5(" + value + ")";
                yield "CASE WHEN length(" + value + ") > " + most + " THEN substr(" + value + ", 1, " + most + ") || "
                        + digest + " ELSE " + value + " END";
            }
            case MYSQL -> {
                // The server refuses to join texts of different character sets.
                String set = isBinary ? " USING binary)" : " USING utf8mb4)";
                String value = "CONVERT(CONCAT(" + column + ")" + set;
                yield "IF(CHAR_LENGTH(" + value + ") > " + most + ", CONCAT(LEFT(" + value + ", " + most
                        + "), CONVERT(SHA2(" + value + ", 256)" + set + "), " + value + ")";
            }
        };
    }
}
