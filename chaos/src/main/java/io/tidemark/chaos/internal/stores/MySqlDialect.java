package io.tidemark.chaos.internal.stores;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.chaos.internal.stores.SqlShape.Column;
import io.tidemark.chaos.internal.tables.ObjectName;
import io.tidemark.chaos.internal.tables.SqlProduct;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The SQL of MySQL and MariaDB. Of the other databases of a server, which often belong to other tests, only written tables are saved. */
final class MySqlDialect implements SqlDialect {
    private static final String OF_USERS = " NOT IN " + SqlProduct.MYSQL.systemSchemas();
    private static final String WITH_SEQUENCE =
            " FROM INFORMATION_SCHEMA.COLUMNS WHERE TABLE_SCHEMA = DATABASE() AND COLUMN_DEFAULT LIKE '%nextval(%'";
    private static final Pattern LISTS_ALL_TRIGGERS = Pattern.compile("(10\\.11|1[1-9]|[2-9]\\d)\\..*MariaDB");
    private static final Pattern GRANT_OF_TRIGGERS =
            Pattern.compile("GRANT .*\\b(ALL PRIVILEGES|TRIGGER)\\b.* ON \\S+\\.\\* TO .*");
    private static final List<String> SETTINGS =
            List.of("time_zone", "sql_mode", "lock_wait_timeout", "innodb_lock_wait_timeout", "foreign_key_checks");

    @Override
    public SqlProduct product() {
        return SqlProduct.MYSQL;
    }

    @Override
    public String client() {
        return "SELECT MAX(HOST) FROM information_schema.PROCESSLIST WHERE ID = CONNECTION_ID()";
    }

    @Override
    public String identity() {
        return "SELECT @@hostname, @@port, @@datadir, DATABASE()";
    }

    @Override
    public List<String> prepare(SqlSession session) throws SQLException {
        if (session.value("SELECT DATABASE()").isEmpty()) {
            throw new CannotRestore(
                    "The connection to " + session.name() + " has no current database. Name one in its URL");
        }
        session.execute(forEachSetting("@tidemark_# = @@session.#"));
        // In UTC no hour is repeated. The mode lets a key be 0, and any stored date be written again.
        session.execute(
                "SET time_zone = '+00:00', sql_mode = 'NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES',"
                        + " lock_wait_timeout = 1, innodb_lock_wait_timeout = 1 /*!80003 , information_schema_stats_expiry = 0 */");
        return List.of(forEachSetting("@@session.# = @tidemark_#")
                + " /*!80003 , information_schema_stats_expiry = DEFAULT */");
    }

    private static String forEachSetting(String assignment) {
        return SETTINGS.stream()
                .map(name -> assignment.replace("#", name))
                .collect(Collectors.joining(", ", "SET ", ""));
    }

    @Override
    public Optional<Map<ObjectName, String>> begin(SqlSession session) throws SQLException {
        session.execute("START TRANSACTION WITH CONSISTENT SNAPSHOT");
        return Optional.empty();
    }

    @Override
    public String columns(Set<ObjectName> further) {
        return Stream.concat(
                        Stream.of(columnsOf("DATABASE()", "T.TABLE_NAME")),
                        further.stream().map(table -> columnsOf(text(table.owner()), text(table.name()))))
                .collect(Collectors.joining(" UNION ALL ", "", " ORDER BY 10, 1, 2, 11"));
    }

    private static String columnsOf(String database, String table) {
        return """
                SELECT C.TABLE_SCHEMA, C.TABLE_NAME, '', T.ENGINE = 'InnoDB', C.COLUMN_NAME,
                  IF(C.DATA_TYPE REGEXP 'geom|point|linestring|polygon|vector', 'blob', C.DATA_TYPE),
                  C.COLUMN_KEY = 'PRI', C.IS_NULLABLE = 'YES',
                  CASE WHEN C.GENERATION_EXPRESSION <> '' THEN 'COMPUTED'
                    WHEN C.EXTRA LIKE '%%auto_increment%%' OR C.COLUMN_DEFAULT LIKE 'nextval(%%' THEN 'COUNTER'
                    WHEN C.EXTRA REGEXP 'DEFAULT_GENERATED|on update' OR C.COLUMN_DEFAULT REGEXP '^[a-z_]+[(]'
                      THEN 'DEFAULT' ELSE 'WRITER' END,
                  C.TABLE_SCHEMA <> DATABASE(), C.ORDINAL_POSITION
                FROM INFORMATION_SCHEMA.COLUMNS C JOIN INFORMATION_SCHEMA.TABLES T
                  ON CAST(T.TABLE_NAME AS BINARY) = CAST(C.TABLE_NAME AS BINARY)
                WHERE C.TABLE_SCHEMA = %1$s AND T.TABLE_SCHEMA = %1$s AND T.TABLE_NAME = %2$s
                  AND T.TABLE_TYPE IN %3$s""".formatted(database, table, SqlProduct.MYSQL_TABLE_TYPES);
    }

    @Override
    public Optional<Checksum> checksum(SqlShape table) {
        String row = crcOf(table.columns());
        String key = table.keys().isEmpty() ? row : crcOf(table.keys());
        return Optional.of(new Checksum(key + " & " + (SqlRows.BUCKETS - 1), row));
    }

    /** The binary separator lets the server join texts of any character sets. */
    private String crcOf(List<Column> columns) {
        return columns.stream()
                .map(column -> {
                    String name = quoted(column.name());
                    String value = column.type().equals("float") ? name + " + 0e0" : name;
                    // The length tells NULL from empty text, and where a text with a comma ends.
                    boolean needsLength = column.isNullable() || !column.type().matches(".*int|decimal|date.*|time.*");
                    return value + (needsLength ? ", IFNULL(LENGTH(" + name + "), -1)" : "");
                })
                .collect(Collectors.joining(", ", "CRC32(CONCAT_WS(CAST(',' AS BINARY), ", "))"));
    }

    @Override
    public String selected(Column column) {
        String name = quoted(column.name());
        // The text of a float has only six digits.
        String suffix = column.type().equals("float") ? " + 0e0" : column.type().equals("bit") ? " + 0" : "";
        return column.isBytes() ? "HEX(" + name + ")" : "CONVERT(CONCAT(" + name + suffix + ") USING utf8mb4)";
    }

    @Override
    public String literal(Column column, String value) {
        return column.isBytes()
                ? "X'" + value + "'"
                : column.type().matches("bit|.*int|decimal") && !value.isEmpty() ? value : text(value);
    }

    private static String text(String value) {
        return "'" + value.replace("\\", "\\\\").replace("'", "''") + "'";
    }

    @Override
    public String has(Column column, String value) {
        return "CAST(" + selected(column) + " AS BINARY) = X'" + HexFormat.of().formatHex(value.getBytes(UTF_8)) + "'";
    }

    @Override
    public String overriding() {
        return "";
    }

    @Override
    public String deleteOne(SqlShape table, String condition) {
        return "DELETE FROM " + from(table) + " WHERE " + condition + " LIMIT 1";
    }

    @Override
    public List<String> loosen(SqlSession session, Set<SqlShape> tables, boolean keepsForeignKeys) throws SQLException {
        session.execute("SET foreign_key_checks = " + (keepsForeignKeys ? 1 : 0));
        return List.of();
    }

    @Override
    public void requireForeignKeys(SqlSession session) throws SQLException {
        session.execute("SET foreign_key_checks = 1");
    }

    @Override
    public List<String> links(SqlSession session) throws SQLException {
        List<String> queries = new ArrayList<>(List.of(
                "SELECT 'TRIGGER', EVENT_OBJECT_SCHEMA, EVENT_OBJECT_TABLE, EVENT_MANIPULATION, ACTION_STATEMENT"
                        + " FROM INFORMATION_SCHEMA.TRIGGERS WHERE EVENT_OBJECT_SCHEMA" + OF_USERS,
                "SELECT 'ROUTINE', ROUTINE_SCHEMA, ROUTINE_NAME, '', ROUTINE_DEFINITION FROM INFORMATION_SCHEMA.ROUTINES WHERE ROUTINE_SCHEMA"
                        + OF_USERS,
                "SELECT 'VIEW', TABLE_SCHEMA, TABLE_NAME, '', VIEW_DEFINITION FROM INFORMATION_SCHEMA.VIEWS WHERE TABLE_SCHEMA"
                        + OF_USERS,
                "SELECT IF(TABLE_TYPE = 'SEQUENCE', 'SEQUENCE', 'VERSIONED'), TABLE_SCHEMA, TABLE_NAME, '', ''"
                        + " FROM INFORMATION_SCHEMA.TABLES WHERE TABLE_TYPE IN ('SEQUENCE', 'SYSTEM VERSIONED') AND TABLE_SCHEMA"
                        + OF_USERS,
                "SELECT 'EXPRESSION', TABLE_SCHEMA, TABLE_NAME, 'INSERT', COLUMN_DEFAULT" + WITH_SEQUENCE));
        if (!LISTS_ALL_TRIGGERS.matcher(session.value("SELECT VERSION()")).lookingAt()
                && session.query("SHOW GRANTS").stream()
                        .noneMatch(grant ->
                                GRANT_OF_TRIGGERS.matcher(grant.getFirst()).matches())) {
            // The server hides the triggers from this user, so each table may have one.
            queries.add(
                    "SELECT 'TRIGGER', TABLE_SCHEMA, TABLE_NAME, 'INSERT UPDATE DELETE', '' FROM INFORMATION_SCHEMA.TABLES WHERE TABLE_SCHEMA = DATABASE()");
        }
        return queries;
    }

    /** MariaDB shows the rules only to a user with more rights than reading, so a hidden one counts as a cascade. */
    @Override
    public String foreignKeys() {
        return """
                SELECT K.CONSTRAINT_NAME, K.TABLE_SCHEMA, K.TABLE_NAME, K.REFERENCED_TABLE_SCHEMA, K.REFERENCED_TABLE_NAME,
                  IFNULL(R.UPDATE_RULE, 'CASCADE'), IFNULL(R.DELETE_RULE, 'CASCADE'), K.COLUMN_NAME, K.REFERENCED_COLUMN_NAME
                FROM INFORMATION_SCHEMA.KEY_COLUMN_USAGE K LEFT JOIN INFORMATION_SCHEMA.REFERENTIAL_CONSTRAINTS R
                  ON R.CONSTRAINT_SCHEMA = K.CONSTRAINT_SCHEMA AND R.CONSTRAINT_NAME = K.CONSTRAINT_NAME AND R.TABLE_NAME = K.TABLE_NAME
                WHERE K.REFERENCED_TABLE_NAME IS NOT NULL AND K.TABLE_SCHEMA""" + OF_USERS;
    }

    /** The tables of InnoDB's locks need a right, and come from a cache. So it takes each running write while any session waits. */
    @Override
    public List<LockWait> lockWaits(SqlSession session) throws SQLException {
        if (session.query("SHOW GLOBAL STATUS LIKE 'Innodb_row_lock_current_waits'").stream()
                .allMatch(row -> row.get(1).equals("0"))) {
            return List.of();
        }
        return LockWait.of(session.query("""
                SELECT INFO FROM information_schema.PROCESSLIST WHERE DB = DATABASE() AND ID <> CONNECTION_ID()
                  AND CONCAT(' ', LOWER(INFO), ' ') REGEXP '[^a-z_](insert|update|delete|replace)[[:space:]]'"""));
    }

    @Override
    public String writeMark() {
        return "SHOW GLOBAL STATUS WHERE Variable_name IN ('Com_insert', 'Com_insert_select', 'Com_update', 'Com_update_multi',"
                + " 'Com_delete', 'Com_delete_multi', 'Com_replace', 'Com_replace_select', 'Com_load', 'Com_commit', 'Com_xa_commit')";
    }

    @Override
    public boolean acceptsPlainText(SqlSession session) throws SQLException {
        String account = "SHOW CREATE USER CURRENT_USER()";
        return session.query("SHOW VARIABLES WHERE Variable_name = 'require_secure_transport' AND Value = 'ON'")
                        .isEmpty()
                && session.attempt(account) >= 0
                && !session.value(account).matches("(?s).* REQUIRE (SSL|X509|ISSUER|SUBJECT|CIPHER).*");
    }

    @Override
    public List<Counter> counters(SqlSession session) throws SQLException {
        List<Counter> counters = new ArrayList<>();
        // MySQL shows no counter for a table that has never had a row.
        for (List<String> row : session.query("SELECT TABLE_SCHEMA, TABLE_NAME, GREATEST(IFNULL(AUTO_INCREMENT, 1), 1)"
                + " FROM INFORMATION_SCHEMA.TABLES WHERE TABLE_TYPE IN " + SqlProduct.MYSQL_TABLE_TYPES
                + " AND TABLE_SCHEMA"
                + OF_USERS)) {
            ObjectName table = ObjectName.at(row, 0);
            counters.add(new Counter(
                    table,
                    List.of(table),
                    List.of("ALTER TABLE " + nameOf(table) + " AUTO_INCREMENT = " + row.get(2))));
        }
        return counters;
    }

    /** MariaDB does not show where a sequence stands within its cache, and so not who has drawn from it. */
    @Override
    public Optional<Counter> sequence(SqlSession session, ObjectName sequence) throws SQLException {
        String name = nameOf(sequence);
        return Optional.of(new Counter(
                sequence,
                session
                        .query("SELECT TABLE_SCHEMA, TABLE_NAME" + WITH_SEQUENCE + " AND INSTR(COLUMN_DEFAULT, "
                                + text(name) + ")")
                        .stream()
                        .map(row -> ObjectName.at(row, 0))
                        .toList(),
                session.queryIfPossible("SELECT next_not_cached_value FROM " + name + " WHERE cache_size <= 1").stream()
                        .flatMap(List::stream)
                        .map(row -> "ALTER SEQUENCE " + name + " RESTART WITH " + row.getFirst())
                        .toList()));
    }

    @Override
    public String positions(Set<ObjectName> sequences) {
        return sequences.stream()
                .map(one -> "SELECT " + text(one.owner()) + ", " + text(one.name()) + ", next_not_cached_value FROM "
                        + nameOf(one))
                .collect(Collectors.joining(" UNION ALL "));
    }
}
