package io.tidemark.chaos.internal.stores;

import io.tidemark.chaos.internal.stores.SqlShape.Column;
import io.tidemark.chaos.internal.tables.ObjectName;
import io.tidemark.chaos.internal.tables.SqlProduct;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What only the undo needs of a {@link SqlProduct}. Each value is read as text that the database turns into exactly that value again. */
sealed interface SqlDialect permits H2Dialect, PostgresDialect, MySqlDialect {
    /** Expressions by which the database tells which parts of a table have changed, without sending them. */
    record Checksum(String bucket, String ofRow) {}

    SqlProduct product();

    /** Returns a query whose answer is equal only for connections to one database. */
    String identity();

    /** Returns a query whose answer ends with the port from which the server sees this connection. */
    String client();

    /** Returns the isolation level at which a transaction sees one snapshot of all tables. */
    default int isolation() {
        return Connection.TRANSACTION_REPEATABLE_READ;
    }

    /** Sets up a new connection, and returns the statements that take this back. */
    default List<String> prepare(SqlSession session) throws SQLException {
        return List.of();
    }

    /** Begins a transaction. Returns the versions of the tables before its snapshot, if those in it may be newer than the rows. */
    Optional<Map<ObjectName, String>> begin(SqlSession session) throws SQLException;

    /**
     * Returns a query for the columns of all tables, those of the current schema first: the schema, the table, its storage, whether
     * it is transactional, the column, its type, whether it is in the key, whether it is nullable, and its source. Yes is 1.
     *
     * @param further tables in other databases of a MySQL server
     */
    String columns(Set<ObjectName> further);

    /** Returns a query whose answer changes with that of {@link #columns}, and is quicker if there is one. */
    default String schema(Set<ObjectName> further) {
        return columns(further);
    }

    /**
     * Returns queries for the {@link SqlLinks}. A row has the kind, the schema, the name, the verbs at which its code runs, and the
     * code.
     */
    List<String> links(SqlSession session) throws SQLException;

    /**
     * Returns a query for the columns of all foreign keys: the name of the key, the schema and name of the child and of the parent, the
     * rules for updates and deletions, and the columns of the child and of the parent.
     */
    String foreignKeys();

    /** Returns a quick query whose result changes when any session writes, even within a transaction that has a snapshot. */
    String writeMark();

    /** Returns the sessions of this database that wait for the lock of a row, as far as the user may see them. */
    List<LockWait> lockWaits(SqlSession session) throws SQLException;

    /** Returns true if the server certainly accepts this login without TLS. */
    default boolean acceptsPlainText(SqlSession session) throws SQLException {
        return false;
    }

    /** Returns a text for each table that is another one after any change of it. */
    default Map<ObjectName, String> versions(SqlSession session, List<SqlShape> tables) throws SQLException {
        return Map.of();
    }

    /** Returns false only if it is certain that no trigger, rule or cascade lets a statement change further rows. */
    default boolean mayPassWritesOn(SqlSession session) throws SQLException {
        return true;
    }

    default Optional<Checksum> checksum(SqlShape table) {
        return Optional.empty();
    }

    default String quoted(String name) {
        return product().quoted(name);
    }

    default String nameOf(ObjectName object) {
        return quoted(object.owner()) + "." + quoted(object.name());
    }

    /** Returns the table as a query, an update or a deletion names it. */
    default String from(SqlShape table) {
        return nameOf(table.name());
    }

    /** Returns the expression by which a column is read. */
    String selected(Column column);

    default @Nullable String value(ResultSet row, int index, Column column) throws SQLException {
        return row.getString(index);
    }

    String literal(Column column, String value);

    /** Returns the condition that a column has this value, as exactly as the database can tell. */
    String has(Column column, String value);

    /** Returns what lets an insert write a column that is always generated. */
    default String overriding() {
        return " OVERRIDING SYSTEM VALUE";
    }

    /** Deletes one of the rows that meet the condition. */
    String deleteOne(SqlShape table, String condition);

    /**
     * Switches off triggers and foreign keys for this transaction, as far as the user may. Returns what must run before the commit.
     *
     * @param keepsForeignKeys true if there are rows of somebody else, which must not lose the rows that they refer to
     */
    default List<String> loosen(SqlSession session, Set<SqlShape> tables, boolean keepsForeignKeys)
            throws SQLException {
        return List.of();
    }

    /** Runs the triggers that would wait for the commit, so that a reading shows what they write. */
    default void runDeferredTriggers(SqlSession session) throws SQLException {}

    /** Lets the database check foreign keys again after {@link #loosen}. */
    default void requireForeignKeys(SqlSession session) throws SQLException {}

    /**
     * A sequence, or the counter of a column.
     *
     * @param tables those that take values from it by themselves
     * @param setBack the statements that set it to where it stands now; none if that cannot be read
     */
    record Counter(ObjectName name, List<ObjectName> tables, List<String> setBack) {
        boolean isSequence() {
            return !tables.contains(name);
        }
    }

    List<Counter> counters(SqlSession session) throws SQLException;

    /** Returns a sequence that {@link #counters} leaves out, because only its name leads to it. */
    default Optional<Counter> sequence(SqlSession session, ObjectName name) throws SQLException {
        return Optional.empty();
    }

    /** Returns a quick query for the schema, the name and the position of at least these sequences. */
    String positions(Set<ObjectName> sequences);

    /** Returns a digest of the content of each large object, by its number. It is empty for one that the user may not read. */
    default Map<String, String> largeObjects(SqlSession session) throws SQLException {
        return Map.of();
    }

    /** Returns a text that changes when the open transaction writes a large object. */
    default String largeObjectWrites(SqlSession session) throws SQLException {
        return "";
    }

    /** Returns a digest of the rows of each materialized view that can be read, by its name. */
    default Map<String, String> materializedViews(SqlSession session) throws SQLException {
        return Map.of();
    }
}
