package io.tidemark.chaos.internal.stores;

import io.tidemark.chaos.internal.stores.SqlShape.Column;
import io.tidemark.chaos.internal.tables.ObjectName;
import io.tidemark.chaos.internal.tables.SqlProduct;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The SQL of PostgreSQL 12 and later. */
final class PostgresDialect implements SqlDialect {
    private static final String WITHOUT_EFFECT =
            "() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN IF TG_OP = 'DELETE' THEN RETURN OLD; END IF; RETURN NEW; END $$";

    @Override
    public SqlProduct product() {
        return SqlProduct.POSTGRESQL;
    }

    @Override
    public String client() {
        return "SELECT inet_client_port()";
    }

    @Override
    public String identity() {
        return "SELECT extract(epoch FROM pg_postmaster_start_time()), current_database()";
    }

    @Override
    public Optional<Map<ObjectName, String>> begin(SqlSession session) throws SQLException {
        // Without row security, a query fails where a policy would hide rows.
        session.execute("SET LOCAL lock_timeout = 1000; SET LOCAL row_security = off; SET LOCAL TimeZone = 'UTC';"
                + " SET LOCAL extra_float_digits = 3; SET LOCAL jit = off; SET LOCAL enable_sort = off");
        return Optional.empty();
    }

    /** The objects of users have numbers from 16384 on. */
    @Override
    public String schema(Set<ObjectName> further) {
        return """
                SELECT count(*), sum(hashtext(xmin::text || ctid::text)) FROM (SELECT xmin, ctid FROM pg_class WHERE oid >= 16384
                  UNION ALL SELECT xmin, ctid FROM pg_attribute WHERE attrelid >= 16384 AND attnum > 0
                  UNION ALL SELECT xmin, ctid FROM pg_constraint WHERE oid >= 16384
                  UNION ALL SELECT xmin, ctid FROM pg_namespace) definitions""";
    }

    @Override
    public String columns(Set<ObjectName> further) {
        return """
                SELECT n.nspname, c.relname, c.relkind::text || CASE WHEN c.relkind = 'r' THEN c.relfilenode::int8
                    ELSE (SELECT coalesce(sum(relfilenode::int8), 0) FROM pg_class WHERE relispartition) END,
                  1, a.attname, format_type(coalesce(nullif(t.typbasetype, 0), t.oid), NULL),
                  (a.attnum = ANY (k.conkey))::int, (NOT a.attnotnull)::int,
                  CASE WHEN a.attgenerated <> '' THEN 'COMPUTED'
                    WHEN a.attidentity <> '' OR t.typname = 'oid' OR d.adbin::text ~ ':funcid 1574 ' THEN 'COUNTER'
                    WHEN d.adbin::text ~ 'SQLVALUEFUNCTION|:funcformat [03]' THEN 'DEFAULT' ELSE 'WRITER' END
                FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
                  JOIN pg_attribute a ON a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped
                  JOIN pg_type t ON t.oid = a.atttypid
                  LEFT JOIN pg_attrdef d ON d.adrelid = c.oid AND d.adnum = a.attnum
                  LEFT JOIN pg_constraint k ON k.conrelid = c.oid AND k.contype = 'p'
                WHERE c.relkind IN ('r', 'p') AND NOT c.relispartition AND c.relpersistence <> 't'
                  AND n.nspname NOT IN %s
                ORDER BY n.nspname IS DISTINCT FROM current_schema, 1, 2, a.attnum""".formatted(product().systemSchemas());
    }

    /** Equal snapshots see the same rows, as long as this transaction has not written. */
    @Override
    public Map<ObjectName, String> versions(SqlSession session, List<SqlShape> tables) throws SQLException {
        String snapshot = session.value(
                "SELECT CASE WHEN txid_current_if_assigned() IS NULL THEN txid_current_snapshot()::text END");
        return tables.stream().collect(Collectors.toMap(SqlShape::name, table -> snapshot));
    }

    /** A row never changes in place, so its position and the transaction that wrote it stand for its content. The
     * difference of two ages is the fastest way to the number of that transaction. */
    @Override
    public Optional<Checksum> checksum(SqlShape table) {
        return Optional.of(new Checksum(
                "hashtid(ctid) & " + (SqlRows.BUCKETS - 1),
                "hashtidextended(ctid, age('3'::xid)::int8 - age(xmin) + (tableoid::int8 << 30))"));
    }

    @Override
    public boolean mayPassWritesOn(SqlSession session) throws SQLException {
        return !session.query("""
                SELECT 1 FROM pg_trigger WHERE NOT tgisinternal UNION ALL
                SELECT 1 FROM pg_rewrite WHERE ev_type <> '1' AND ev_class >= 16384 UNION ALL
                SELECT 1 FROM pg_constraint
                WHERE contype = 'f' AND (confupdtype NOT IN ('a', 'r') OR confdeltype NOT IN ('a', 'r'))""").isEmpty();
    }

    /** A table from which others inherit would show their rows too. */
    @Override
    public String from(SqlShape table) {
        return (table.storage().startsWith("r") ? "ONLY " : "") + nameOf(table.name());
    }

    @Override
    public String selected(Column column) {
        return column.isBytes() ? "encode(" + quoted(column.name()) + ", 'hex')" : quoted(column.name()) + "::text";
    }

    @Override
    public String literal(Column column, String value) {
        return text(column.isBytes() ? "\\x" + value : value);
    }

    private static String text(String value) {
        return "E'" + value.replace("\\", "\\\\").replace("'", "''") + "'";
    }

    @Override
    public String has(Column column, String value) {
        return selected(column) + " COLLATE \"C\" = " + text(value);
    }

    @Override
    public String deleteOne(SqlShape table, String condition) {
        return "DELETE FROM " + from(table) + " WHERE "
                + (table.keys().isEmpty()
                        ? "(tableoid, ctid) = (SELECT tableoid, ctid FROM " + from(table) + " WHERE " + condition
                                + " LIMIT 1)"
                        : condition);
    }

    @Override
    public List<String> loosen(SqlSession session, Set<SqlShape> tables, boolean keepsForeignKeys) throws SQLException {
        session.execute("SET CONSTRAINTS ALL DEFERRED");
        boolean isReplica = !keepsForeignKeys && session.attempt("SET LOCAL session_replication_role = replica") >= 0;
        List<String> afterwards = new ArrayList<>(List.of("SET CONSTRAINTS ALL IMMEDIATE"));
        String names = tables.stream()
                .map(table -> text(nameOf(table.name())) + "::regclass")
                .collect(Collectors.joining(", "));
        for (List<String> trigger : session.query("""
                SELECT tgrelid::regclass, quote_ident(tgname),
                  CASE tgenabled WHEN 'A' THEN 'ALWAYS' WHEN 'R' THEN 'REPLICA' END,
                  tgfoid::regproc, pg_get_functiondef(tgfoid)
                FROM pg_trigger WHERE NOT tgisinternal AND tgenabled IN ('A', '%s')
                  AND coalesce(pg_partition_root(tgrelid), tgrelid::regclass) IN (%s)""".formatted(isReplica ? "R" : "O", names))) {
            String alter = "ALTER TABLE ONLY " + trigger.get(0);
            Savepoint before = session.connection().setSavepoint();
            try {
                if (session.attempt(alter + " DISABLE TRIGGER " + trigger.get(1)) >= 0) {
                    afterwards.add(alter + " ENABLE " + trigger.get(2) + " TRIGGER " + trigger.get(1));
                }
            } catch (SQLException e) {
                if (!SqlSession.isLockTimeout(e)) {
                    throw e;
                }
                // Any open transaction that has written to the table blocks ALTER TABLE. Replacing the function needs
                // no lock on
                // the table, and no other session sees it, because the definition is back before the commit.
                session.recover(before, e);
                if (session.attempt("CREATE OR REPLACE FUNCTION " + trigger.get(3) + WITHOUT_EFFECT) >= 0) {
                    afterwards.add(trigger.get(4));
                }
            }
        }
        return afterwards;
    }

    /** If a constraint does not hold yet, they stay deferred. */
    @Override
    public void runDeferredTriggers(SqlSession session) throws SQLException {
        session.attempt("SET CONSTRAINTS ALL IMMEDIATE; SET CONSTRAINTS ALL DEFERRED");
    }

    @Override
    public void requireForeignKeys(SqlSession session) throws SQLException {
        session.attempt("SET LOCAL session_replication_role = origin");
    }

    @Override
    public List<String> links(SqlSession session) {
        // Of the functions in C, the server's own and moddatetime are known to write no other row.
        return List.of("""
                SELECT kind, nspname, relname, events, code FROM (
                  SELECT 'TRIGGER' AS kind, tgrelid AS relation, concat(CASE WHEN tgtype & 4 > 0 THEN 'INSERT ' END,
                      CASE WHEN tgtype & 16 > 0 THEN 'UPDATE ' END, CASE WHEN tgtype & 40 > 0 THEN 'DELETE' END) AS events,
                    tgfoid::regproc || '()' AS code FROM pg_trigger WHERE NOT tgisinternal AND tgenabled <> 'D'
                  UNION ALL SELECT CASE ev_type WHEN '1' THEN 'VIEW' ELSE 'TRIGGER' END, ev_class,
                    CASE ev_type WHEN '2' THEN 'UPDATE' WHEN '3' THEN 'INSERT' ELSE 'DELETE' END, pg_get_ruledef(oid)
                    FROM pg_rewrite WHERE ev_class >= 16384
                  UNION ALL SELECT 'EXPRESSION', adrelid, 'INSERT UPDATE', pg_get_expr(adbin, 0) FROM pg_attrdef
                    WHERE adbin::text !~ '[{]VAR '
                  UNION ALL SELECT 'EXPRESSION', polrelid, 'READ INSERT UPDATE DELETE',
                    concat(pg_get_expr(polqual, polrelid), ';', pg_get_expr(polwithcheck, polrelid)) FROM pg_policy
                  UNION ALL SELECT 'VIEW', inhparent, '', 'TABLE ' || inhrelid::regclass FROM pg_inherits
                  UNION ALL SELECT 'VIEW', oid, '', 'TABLE ' || pg_partition_root(oid) FROM pg_class WHERE relispartition
                  UNION ALL SELECT 'PROTECTED', oid, '', '' FROM pg_class WHERE oid >= 16384 AND relkind IN ('r', 'p')
                    AND NOT has_table_privilege(oid, 'DELETE, TRUNCATE') AND NOT has_any_column_privilege(oid, 'INSERT, UPDATE')
                    AND NOT EXISTS (SELECT FROM pg_proc WHERE prosecdef AND oid >= 16384)
                  UNION ALL SELECT 'REMOTE', ftrelid, '', '' FROM pg_foreign_table) links
                JOIN pg_class c ON c.oid = relation JOIN pg_namespace n ON n.oid = relnamespace""", """
                SELECT CASE WHEN proname = 'dblink_exec' THEN 'REMOTE' ELSE 'ROUTINE' END, nspname, proname, '',
                  CASE WHEN lanname IN ('sql', 'plpgsql') THEN coalesce(nullif(prosrc, ''), pg_get_functiondef(p.oid)) END
                FROM pg_proc p JOIN pg_namespace n ON n.oid = pronamespace JOIN pg_language l ON l.oid = prolang
                WHERE p.oid >= 16384 AND (lanname NOT IN ('c', 'internal') OR provolatile = 'v' AND prosrc <> 'moddatetime')""");
    }

    @Override
    public String foreignKeys() {
        return """
                SELECT k.oid, cn.nspname, c.relname, pn.nspname, p.relname, confupdtype, confdeltype, ca.attname, pa.attname
                FROM pg_constraint k CROSS JOIN unnest(conkey, confkey) pair(child, parent)
                  JOIN pg_class c ON c.oid = conrelid JOIN pg_namespace cn ON cn.oid = c.relnamespace
                  JOIN pg_class p ON p.oid = confrelid JOIN pg_namespace pn ON pn.oid = p.relnamespace
                  JOIN pg_attribute ca ON ca.attrelid = c.oid AND ca.attnum = child
                  JOIN pg_attribute pa ON pa.attrelid = p.oid AND pa.attnum = parent
                WHERE contype = 'f'""";
    }

    /** Each user sees all locks. The server cuts off a long statement, by default at 1 kB. */
    @Override
    public List<LockWait> lockWaits(SqlSession session) throws SQLException {
        return LockWait.of(session.query("""
                SELECT (SELECT query FROM pg_stat_get_activity(l.pid) WHERE octet_length(query) < 1000), string_agg(relname, ' ')
                FROM pg_locks l JOIN pg_class c ON c.oid = coalesce(pg_partition_root(relation), relation)
                WHERE pid IN (SELECT pid FROM pg_locks WHERE NOT granted AND locktype IN ('transactionid', 'tuple'))
                  AND database = (SELECT oid FROM pg_database WHERE datname = current_database())
                  AND mode IN ('RowExclusiveLock', 'RowShareLock')
                GROUP BY pid"""));
    }

    @Override
    public String writeMark() {
        return "SELECT CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_insert_lsn() END";
    }

    @Override
    public boolean acceptsPlainText(SqlSession session) throws SQLException {
        String rules = "SELECT 1 FROM pg_hba_file_rules WHERE type IN ('hostssl', 'hostnossl')";
        return session.value("SHOW ssl").equals("on")
                && session.attempt(rules) >= 0
                && session.query(rules).isEmpty();
    }

    /** Of a sequence that the user may not read, nothing is known but its tables. */
    @Override
    public List<Counter> counters(SqlSession session) throws SQLException {
        List<List<String>> users = session.query("""
                SELECT sequence, nspname, relname FROM (
                  SELECT objid AS sequence, refobjid AS relation FROM pg_depend
                    WHERE classid = 'pg_class'::regclass AND refclassid = classid
                  UNION SELECT refobjid, adrelid FROM pg_depend JOIN pg_attrdef d ON d.oid = objid
                    WHERE classid = 'pg_attrdef'::regclass) uses
                JOIN pg_sequence ON seqrelid = sequence JOIN pg_class c ON c.oid = relation AND NOT relispartition
                JOIN pg_namespace n ON n.oid = relnamespace""");
        List<Counter> counters = new ArrayList<>();
        for (List<String> row : session.query("""
                SELECT c.oid, nspname, relname, (has_sequence_privilege(c.oid, 'SELECT') AND has_schema_privilege(n.oid, 'USAGE'))::int,
                  CASE WHEN has_sequence_privilege(c.oid, 'USAGE')
                    THEN coalesce(pg_sequence_last_value(c.oid) || ', true', seqstart || ', false') END
                FROM pg_sequence JOIN pg_class c ON c.oid = seqrelid JOIN pg_namespace n ON n.oid = relnamespace
                WHERE relpersistence <> 't'""")) {
            ObjectName sequence = ObjectName.at(row, 1);
            String state = row.get(3).equals("1")
                    ? session.value("SELECT last_value || ', ' || is_called FROM " + nameOf(sequence))
                    : row.get(4);
            counters.add(new Counter(
                    sequence,
                    users.stream()
                            .filter(user -> user.getFirst().equals(row.getFirst()))
                            .map(user -> ObjectName.at(user, 1))
                            .toList(),
                    state.isEmpty()
                            ? List.of()
                            : List.of("SELECT setval(" + text(nameOf(sequence)) + ", " + state + ")")));
        }
        return counters;
    }

    @Override
    public String positions(Set<ObjectName> sequences) {
        return """
                SELECT nspname, relname, CASE WHEN relpersistence <> 't' AND has_sequence_privilege(c.oid, 'SELECT, USAGE')
                  THEN pg_sequence_last_value(c.oid) END
                FROM pg_sequence JOIN pg_class c ON c.oid = seqrelid JOIN pg_namespace n ON n.oid = relnamespace""";
    }

    /** It reads the first 16 MB of each. */
    @Override
    public Map<String, String> largeObjects(SqlSession session) throws SQLException {
        String all = "SELECT oid, '' FROM pg_largeobject_metadata";
        Optional<List<List<String>>> withContent = session.queryIfPossible("""
                SELECT oid, CASE WHEN pg_has_role(lomowner, 'USAGE') OR EXISTS (SELECT FROM aclexplode(lomacl)
                    WHERE privilege_type = 'SELECT' AND CASE grantee WHEN 0 THEN true ELSE pg_has_role(grantee, 'USAGE') END)
                  THEN md5(lo_get(oid, 0, 16777216)) END
                FROM pg_largeobject_metadata""");
        return (withContent.isPresent() ? withContent.get() : session.query(all))
                .stream().collect(Collectors.toMap(row -> row.get(0), row -> row.get(1)));
    }

    /** The number of objects counts too, because a server may keep no statistics. */
    @Override
    public String largeObjectWrites(SqlSession session) throws SQLException {
        return session.value("""
                SELECT concat_ws(' ', (SELECT count(*) FROM pg_largeobject_metadata), pg_stat_get_xact_tuples_inserted(pages),
                  pg_stat_get_xact_tuples_updated(pages), pg_stat_get_xact_tuples_deleted(pages))
                FROM CAST('pg_largeobject' AS regclass) pages""");
    }

    @Override
    public Map<String, String> materializedViews(SqlSession session) throws SQLException {
        Map<String, String> digests = new HashMap<>();
        for (List<String> view :
                session.query("SELECT oid::regclass, relispopulated::int FROM pg_class WHERE relkind = 'm'")) {
            String digest = view.get(1).equals("0")
                    ? "SELECT 'no data'"
                    : "SELECT count(*), sum(hashtextextended(ROW(v.*)::text COLLATE \"C\", 0)) FROM " + view.get(0)
                            + " v";
            session.queryIfPossible(digest).ifPresent(rows -> digests.put(view.get(0), rows.toString()));
        }
        return digests;
    }
}
