package io.tidemark.chaos.internal.tables;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** What JDBC's metadata does not tell, or only table by table. Each row begins with a schema and a name. */
enum CatalogQuery {
    /** The tables with triggers or rules. */
    TRIGGERS,
    /** The tables at whose deletions a foreign key changes other rows. */
    CASCADING_DELETES,
    CASCADING_UPDATES,
    /** The functions and procedures that are not built in, and may write. */
    ROUTINES,
    /** The partitioned tables of PostgreSQL, and the tables in all databases of a MySQL server. */
    FURTHER_TABLES,
    /** Each partition, with the schema and the name of the table at the top. */
    PARTITIONS;

    private static final String RELATIONS =
            "SELECT n.nspname, c.relname FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace WHERE ";

    /** MySQL's {@code information_schema} has only system views, so the type of a table leaves it out. */
    private static final String SYSTEM_SCHEMAS_WITH_TABLES = "('mysql', 'sys', 'performance_schema')";

    List<List<String>> run(Connection connection, SqlProduct product) throws SQLException {
        String sql = product == SqlProduct.POSTGRESQL ? ofPostgres() : ofStandard(product == SqlProduct.MYSQL);
        if (sql.isEmpty()) {
            return List.of();
        }
        try {
            return BorrowedConnection.rowsOf(connection.createStatement(), sql);
        } finally {
            connection.rollback();
        }
    }

    private String ofPostgres() {
        return switch (this) {
            case TRIGGERS ->
                RELATIONS + "c.oid IN (SELECT tgrelid FROM pg_trigger WHERE NOT tgisinternal"
                        + " UNION SELECT ev_class FROM pg_rewrite WHERE ev_type <> '1')";
            case CASCADING_DELETES, CASCADING_UPDATES ->
                RELATIONS + "c.oid IN (SELECT confrelid FROM pg_constraint WHERE "
                        + (this == CASCADING_DELETES ? "confdeltype" : "confupdtype") + " IN ('c', 'n', 'd'))";
            case ROUTINES ->
                "SELECT n.nspname, p.proname FROM pg_proc p JOIN pg_namespace n ON n.oid = p.pronamespace"
                        + " WHERE p.provolatile = 'v' AND n.nspname NOT IN " + SqlProduct.POSTGRESQL.systemSchemas();
            case FURTHER_TABLES -> RELATIONS + "c.relkind = 'p' ORDER BY 1, 2";
            case PARTITIONS ->
                "WITH RECURSIVE tree(part, top) AS (SELECT oid, oid FROM pg_class WHERE relkind = 'p' AND NOT"
                        + " relispartition UNION SELECT inhrelid, top FROM pg_inherits JOIN tree ON inhparent = part)"
                        + " SELECT pn.nspname, p.relname, tn.nspname, t.relname FROM tree"
                        + " JOIN pg_class p ON p.oid = part JOIN pg_namespace pn ON pn.oid = p.relnamespace"
                        + " JOIN pg_class t ON t.oid = top JOIN pg_namespace tn ON tn.oid = t.relnamespace"
                        + " WHERE part <> top";
        };
    }

    private String ofStandard(boolean isMySql) {
        return switch (this) {
            case TRIGGERS -> "SELECT EVENT_OBJECT_SCHEMA, EVENT_OBJECT_TABLE FROM INFORMATION_SCHEMA.TRIGGERS";
            case CASCADING_DELETES, CASCADING_UPDATES ->
                (isMySql
                                ? "SELECT UNIQUE_CONSTRAINT_SCHEMA, REFERENCED_TABLE_NAME"
                                        + " FROM INFORMATION_SCHEMA.REFERENTIAL_CONSTRAINTS"
                                : "SELECT T.TABLE_SCHEMA, T.TABLE_NAME FROM INFORMATION_SCHEMA.REFERENTIAL_CONSTRAINTS R"
                                        + " JOIN INFORMATION_SCHEMA.TABLE_CONSTRAINTS T"
                                        + " ON T.CONSTRAINT_SCHEMA = R.UNIQUE_CONSTRAINT_SCHEMA"
                                        + " AND T.CONSTRAINT_NAME = R.UNIQUE_CONSTRAINT_NAME")
                        + " WHERE " + (this == CASCADING_DELETES ? "DELETE_RULE" : "UPDATE_RULE")
                        + " NOT IN ('RESTRICT', 'NO ACTION')";
            case ROUTINES -> "SELECT ROUTINE_SCHEMA, ROUTINE_NAME FROM INFORMATION_SCHEMA.ROUTINES";
            case FURTHER_TABLES ->
                isMySql
                        ? "SELECT TABLE_SCHEMA, TABLE_NAME FROM INFORMATION_SCHEMA.TABLES"
                                + " WHERE TABLE_TYPE IN " + SqlProduct.MYSQL_TABLE_TYPES
                                + " AND TABLE_SCHEMA NOT IN " + SYSTEM_SCHEMAS_WITH_TABLES + " ORDER BY 1, 2"
                        : "";
            case PARTITIONS -> "";
        };
    }
}
