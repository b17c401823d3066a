package io.tidemark.chaos.internal.stores;

import io.tidemark.chaos.internal.stores.SqlShape.Column;
import io.tidemark.chaos.internal.tables.ObjectName;
import io.tidemark.chaos.internal.tables.SqlProduct;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The SQL of H2 2.x. Its foreign keys stay on, because only the whole database could do without them. */
final class H2Dialect implements SqlDialect {
    private static final int SNAPSHOT = 6;
    private static final String OF_USER = "UPPER(T.TABLE_SCHEMA) NOT IN " + SqlProduct.H2.systemSchemas()
            + " AND T.TABLE_TYPE = 'BASE TABLE' AND T.STORAGE_TYPE IN ('CACHED', 'MEMORY')";

    @Override
    public SqlProduct product() {
        return SqlProduct.H2;
    }

    @Override
    public String client() {
        return "SELECT MAX(CLIENT_ADDR) FROM INFORMATION_SCHEMA.SESSIONS WHERE SESSION_ID = SESSION_ID()";
    }

    @Override
    public String identity() {
        // Two databases in memory can have one name, but not the same sessions. Only an administrator sees those.
        return """
                SELECT DATABASE(), DATABASE_PATH(), (SELECT MIN(SESSION_START) FROM INFORMATION_SCHEMA.SESSIONS
                  WHERE (SELECT IS_ADMIN FROM INFORMATION_SCHEMA.USERS WHERE UPPER(USER_NAME) = UPPER(CURRENT_USER)))""";
    }

    @Override
    public int isolation() {
        return SNAPSHOT;
    }

    @Override
    public List<String> prepare(SqlSession session) throws SQLException {
        String timeout = session.value("SELECT LOCK_TIMEOUT()");
        // Otherwise, H2 copies a table before it returns the first row.
        session.execute("SET LOCK_TIMEOUT 1000; SET LAZY_QUERY_EXECUTION TRUE");
        return List.of("SET LOCK_TIMEOUT " + timeout, "SET LAZY_QUERY_EXECUTION FALSE");
    }

    @Override
    public Optional<Map<ObjectName, String>> begin(SqlSession session) throws SQLException {
        Map<ObjectName, String> before = versions(session, List.of());
        session.connection().rollback();
        return Optional.of(before);
    }

    @Override
    public String schema(Set<ObjectName> further) {
        return """
                SELECT TABLE_SCHEMA, TABLE_NAME, COLUMN_NAME, DATA_TYPE, IS_NULLABLE, RAND() * 0 FROM INFORMATION_SCHEMA.COLUMNS
                WHERE UPPER(TABLE_SCHEMA) NOT IN %s
                UNION ALL SELECT TABLE_SCHEMA, TABLE_NAME, CONSTRAINT_NAME, '', '', 0 FROM INFORMATION_SCHEMA.TABLE_CONSTRAINTS""".formatted(product().systemSchemas());
    }

    @Override
    public String columns(Set<ObjectName> further) {
        return """
                SELECT C.TABLE_SCHEMA, C.TABLE_NAME, '', 1, C.COLUMN_NAME, C.DATA_TYPE,
                  CASE WHEN (C.TABLE_SCHEMA, C.TABLE_NAME, C.COLUMN_NAME) IN (SELECT TABLE_SCHEMA, TABLE_NAME, COLUMN_NAME
                    FROM INFORMATION_SCHEMA.KEY_COLUMN_USAGE WHERE (CONSTRAINT_SCHEMA, CONSTRAINT_NAME) IN (
                      SELECT CONSTRAINT_SCHEMA, CONSTRAINT_NAME FROM INFORMATION_SCHEMA.TABLE_CONSTRAINTS
                      WHERE CONSTRAINT_TYPE = 'PRIMARY KEY')) THEN 1 ELSE 0 END,
                  CASE WHEN C.IS_NULLABLE = 'YES' THEN 1 ELSE 0 END,
                  CASE WHEN C.IS_GENERATED = 'ALWAYS' THEN 'COMPUTED'
                    WHEN C.IS_IDENTITY = 'YES' OR C.COLUMN_DEFAULT LIKE 'NEXT VALUE%%' THEN 'COUNTER'
                    WHEN REGEXP_LIKE(C.COLUMN_DEFAULT, '^(CURRENT_|LOCALTIME|\\w+\\()') OR C.COLUMN_ON_UPDATE IS NOT NULL
                      THEN 'DEFAULT' ELSE 'WRITER' END
                FROM INFORMATION_SCHEMA.COLUMNS C WHERE (C.TABLE_SCHEMA, C.TABLE_NAME) IN (
                  SELECT TABLE_SCHEMA, TABLE_NAME FROM INFORMATION_SCHEMA.TABLES T WHERE %s)
                ORDER BY C.TABLE_SCHEMA <> CURRENT_SCHEMA, 1, 2, C.ORDINAL_POSITION""".formatted(OF_USER);
    }

    @Override
    public Map<ObjectName, String> versions(SqlSession session, List<SqlShape> tables) throws SQLException {
        Map<ObjectName, String> versions = new HashMap<>();
        // Without a function that is not deterministic, H2 may repeat an earlier answer.
        session.query(
                        "SELECT TABLE_SCHEMA, TABLE_NAME, LAST_MODIFICATION, RAND() FROM INFORMATION_SCHEMA.TABLES T WHERE "
                                + OF_USER)
                .forEach(row -> versions.put(ObjectName.at(row, 0), row.get(2)));
        return versions;
    }

    @Override
    public boolean mayPassWritesOn(SqlSession session) throws SQLException {
        return !session.query("""
                SELECT RAND() FROM INFORMATION_SCHEMA.TRIGGERS UNION ALL
                SELECT RAND() FROM INFORMATION_SCHEMA.REFERENTIAL_CONSTRAINTS
                WHERE UPDATE_RULE NOT IN ('RESTRICT', 'NO ACTION') OR DELETE_RULE NOT IN ('RESTRICT', 'NO ACTION')""").isEmpty();
    }

    @Override
    public String selected(Column column) {
        return quoted(column.name());
    }

    @Override
    public @Nullable String value(ResultSet row, int index, Column column) throws SQLException {
        if (isComposite(column)) {
            return row.getObject(index) == null ? null : literalAt(row, index);
        }
        if (column.isBytes()) {
            byte[] bytes = row.getBytes(index);
            return bytes == null ? null : HexFormat.of().formatHex(bytes);
        }
        return row.getString(index);
    }

    /** H2 cannot parse its own text of these, so they are kept as literals. */
    private static boolean isComposite(Column column) {
        return column.type().equals("array") || column.type().equals("row");
    }

    private String literalAt(ResultSet row, int index) throws SQLException {
        Object value = row.getObject(index);
        List<String> parts = new ArrayList<>();
        if (value instanceof Array array) {
            try (ResultSet elements = array.getResultSet()) {
                while (elements.next()) {
                    parts.add(literalAt(elements, 2));
                }
            }
            return "ARRAY[" + String.join(", ", parts) + "]";
        } else if (value instanceof ResultSet fields && fields.next()) {
            while (parts.size() < fields.getMetaData().getColumnCount()) {
                parts.add(literalAt(fields, parts.size() + 1));
            }
            return "ROW(" + String.join(", ", parts) + ")";
        }
        String type = row.getMetaData().getColumnTypeName(index).toLowerCase(Locale.ROOT);
        Column part = new Column("", type, false, true, SqlShape.Source.WRITER);
        String text = value == null ? null : value(row, index, part);
        return text == null ? "NULL" : literal(part, text);
    }

    @Override
    public String literal(Column column, String value) {
        String prefix = column.isBytes() ? "X" : column.type().equals("json") ? "JSON " : "";
        return isComposite(column) || column.type().matches("boolean|integer|.*int")
                ? value
                : prefix + "'" + value.replace("'", "''") + "'";
    }

    @Override
    public String has(Column column, String value) {
        return selected(column) + " IS NOT DISTINCT FROM " + literal(column, value);
    }

    @Override
    public String deleteOne(SqlShape table, String condition) {
        return "DELETE FROM " + from(table) + " WHERE " + condition + " FETCH FIRST ROW ONLY";
    }

    @Override
    public List<String> links(SqlSession session) {
        // Triggers and routines are written in Java. RAND() keeps H2 from repeating an earlier result.
        return List.of(
                "SELECT 'TRIGGER', EVENT_OBJECT_SCHEMA, EVENT_OBJECT_TABLE, EVENT_MANIPULATION, '', RAND() FROM INFORMATION_SCHEMA.TRIGGERS",
                "SELECT 'ROUTINE', ROUTINE_SCHEMA, ROUTINE_NAME, '', '', RAND() FROM INFORMATION_SCHEMA.ROUTINES",
                "SELECT 'VIEW', TABLE_SCHEMA, TABLE_NAME, '', VIEW_DEFINITION, RAND() FROM INFORMATION_SCHEMA.VIEWS WHERE VIEW_DEFINITION IS NOT NULL",
                """
            SELECT 'VIEW', SYNONYM_SCHEMA, SYNONYM_NAME, '', CONCAT('TABLE "', SYNONYM_FOR_SCHEMA, '"."', SYNONYM_FOR, '"'), RAND()
            FROM INFORMATION_SCHEMA.SYNONYMS""",
                "SELECT 'REMOTE', TABLE_SCHEMA, TABLE_NAME, '', '', RAND() FROM INFORMATION_SCHEMA.TABLES WHERE STORAGE_TYPE = 'TABLE LINK'");
    }

    @Override
    public String foreignKeys() {
        return """
                SELECT R.CONSTRAINT_NAME, C.TABLE_SCHEMA, C.TABLE_NAME, P.TABLE_SCHEMA, P.TABLE_NAME, R.UPDATE_RULE, R.DELETE_RULE,
                  C.COLUMN_NAME, P.COLUMN_NAME, RAND()
                FROM INFORMATION_SCHEMA.REFERENTIAL_CONSTRAINTS R
                  LEFT JOIN INFORMATION_SCHEMA.KEY_COLUMN_USAGE C
                    ON C.CONSTRAINT_SCHEMA = R.CONSTRAINT_SCHEMA AND C.CONSTRAINT_NAME = R.CONSTRAINT_NAME
                  LEFT JOIN INFORMATION_SCHEMA.KEY_COLUMN_USAGE P ON P.CONSTRAINT_SCHEMA = R.UNIQUE_CONSTRAINT_SCHEMA
                    AND P.CONSTRAINT_NAME = R.UNIQUE_CONSTRAINT_NAME AND P.ORDINAL_POSITION = C.POSITION_IN_UNIQUE_CONSTRAINT""";
    }

    @Override
    public List<LockWait> lockWaits(SqlSession session) throws SQLException {
        return LockWait.of(
                session.query(
                        "SELECT EXECUTING_STATEMENT FROM INFORMATION_SCHEMA.SESSIONS WHERE BLOCKER_ID IS NOT NULL AND RAND() >= 0"));
    }

    @Override
    public String writeMark() {
        return "SELECT SUM(LAST_MODIFICATION), RAND() * 0 FROM INFORMATION_SCHEMA.TABLES T WHERE " + OF_USER;
    }

    @Override
    public List<Counter> counters(SqlSession session) throws SQLException {
        List<Counter> counters = new ArrayList<>();
        List<List<String>> columns = session.query("""
                SELECT TABLE_SCHEMA, TABLE_NAME, COLUMN_NAME, IDENTITY_BASE, COLUMN_DEFAULT, RAND() FROM INFORMATION_SCHEMA.COLUMNS
                WHERE IS_IDENTITY = 'YES' OR COLUMN_DEFAULT IS NOT NULL""");
        for (List<String> row : columns) {
            ObjectName table = ObjectName.at(row, 0);
            if (!row.get(3).isEmpty()) {
                counters.add(new Counter(
                        table,
                        List.of(table),
                        List.of("ALTER TABLE " + nameOf(table) + " ALTER COLUMN " + quoted(row.get(2))
                                + " RESTART WITH " + row.get(3))));
            }
        }
        for (List<String> row : session.query(positions(Set.of()))) {
            ObjectName sequence = ObjectName.at(row, 0);
            counters.add(new Counter(
                    sequence,
                    columns.stream()
                            .filter(column -> column.get(4).contains(nameOf(sequence)))
                            .map(column -> ObjectName.at(column, 0))
                            .toList(),
                    List.of("ALTER SEQUENCE " + nameOf(sequence) + " RESTART WITH " + row.get(2))));
        }
        return counters;
    }

    @Override
    public String positions(Set<ObjectName> sequences) {
        return "SELECT SEQUENCE_SCHEMA, SEQUENCE_NAME, BASE_VALUE, RAND() FROM INFORMATION_SCHEMA.SEQUENCES";
    }
}
