package io.tidemark.effects;

import java.util.Optional;

/** The databases whose readers take no locks on rows, and the SQL in which they differ. */
enum SqlProduct {
    H2,
    POSTGRESQL,
    MYSQL;

    static Optional<SqlProduct> named(String name) {
        return switch (name) {
            case "H2" -> Optional.of(H2);
            case "PostgreSQL" -> Optional.of(POSTGRESQL);
            case "MySQL", "MariaDB" -> Optional.of(MYSQL);
            default -> Optional.empty();
        };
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
