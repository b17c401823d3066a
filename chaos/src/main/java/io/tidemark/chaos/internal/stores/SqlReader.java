package io.tidemark.chaos.internal.stores;

import io.tidemark.chaos.internal.stores.SqlDialect.Checksum;
import io.tidemark.chaos.internal.stores.SqlRows.Bucket;
import io.tidemark.chaos.internal.stores.SqlShape.Column;
import io.tidemark.chaos.internal.tables.ObjectName;
import io.tidemark.chaos.internal.tables.TableNames;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Collectors;

/** Reads all tables of a database in the transaction that is open, and fetches as little as it can of what it knows. */
final class SqlReader {
    /** A smaller table is read faster than asked for its checksums. */
    private static final int LARGE_ROWS = 2_000;

    private static final int CELLS_OF_A_FETCH = 5_000;

    private final SqlSession session;
    private final TableNames names;
    /** The tables in other databases of a MySQL server that it reads too. */
    private final Set<ObjectName> further;

    private Optional<Map<ObjectName, String>> versionsBefore = Optional.empty();
    private List<SqlShape> shapes = List.of();
    private List<List<String>> schema = List.of();

    SqlReader(SqlSession session) {
        this(session, new TableNames(), new CopyOnWriteArraySet<>());
    }

    private SqlReader(SqlSession session, TableNames names, Set<ObjectName> further) {
        this.session = session;
        this.names = names;
        this.further = further;
    }

    /** Returns a reader of the same tables under the same names, for another thread. */
    SqlReader on(SqlSession other) {
        return new SqlReader(other, names, further);
    }

    /** Returns false if it reads all these tables already. */
    boolean include(Set<ObjectName> tables) {
        return further.addAll(tables);
    }

    /** Returns the tables of the last reading by their names, also those that could not be read. */
    Map<String, SqlShape> tables() {
        Map<String, SqlShape> tables = new TreeMap<>();
        shapes.forEach(shape -> tables.put(nameOf(shape), shape));
        return tables;
    }

    private String nameOf(SqlShape shape) {
        synchronized (names) {
            return names.of(shape.name());
        }
    }

    /** Begins a transaction, and reads in it. */
    SqlState begin(SqlState known, Budget budget) throws SQLException {
        versionsBefore = session.dialect().begin(session);
        return readAll(known, budget);
    }

    /** Reads the definitions of the tables, and their rows. */
    SqlState readAll(SqlState known, Budget budget) throws SQLException {
        List<List<String>> now = session.query(session.dialect().schema(further));
        if (!now.equals(schema)) {
            shapes = shapes();
            schema = now;
        }
        return read(known, budget);
    }

    SqlState read(SqlState known, Budget budget) throws SQLException {
        Map<ObjectName, String> versions = session.dialect().versions(session, shapes);
        Map<String, SqlRows> tables = new TreeMap<>();
        Map<String, String> unread = new TreeMap<>();
        Savepoint start = session.connection().setSavepoint();
        for (SqlShape shape : shapes) {
            String name = nameOf(shape);
            String where = "the table " + name + " of " + session.name();
            SqlRows rows = known.tables().get(name);
            rows = rows != null && rows.shape().equals(shape) ? rows : SqlRows.none(shape);
            try {
                if (rows.version().isEmpty() || !rows.version().equals(versions.get(shape.name()))) {
                    String version = versionsBefore.orElse(versions).getOrDefault(shape.name(), "");
                    rows = new SqlRows(shape, version, buckets(rows, where, budget));
                }
                budget.spend(where, rows.size(), rows.characters());
                tables.put(name, rows);
            } catch (SQLException e) {
                session.recover(start, e);
                unread.put(
                        name,
                        "reading it has failed with SQL state " + e.getSQLState()
                                + ". Let the test's user read all its rows, also past row-level security, and hold no lock on the whole table");
            }
        }
        return new SqlState(tables, unread);
    }

    private List<SqlShape> shapes() throws SQLException {
        Map<List<String>, List<Column>> columns = new LinkedHashMap<>();
        for (List<String> row : session.query(session.dialect().columns(further))) {
            columns.computeIfAbsent(row.subList(0, 4), table -> new ArrayList<>())
                    .add(new Column(
                            row.get(4),
                            row.get(5).toLowerCase(Locale.ROOT),
                            row.get(6).equals("1"),
                            row.get(7).equals("1"),
                            SqlShape.Source.valueOf(row.get(8).strip())));
        }
        List<SqlShape> all = new ArrayList<>();
        columns.forEach((table, list) -> all.add(new SqlShape(
                ObjectName.at(table, 0), list, table.get(2), table.get(3).equals("1"))));
        return all;
    }

    private Map<Integer, Bucket> buckets(SqlRows known, String where, Budget budget) throws SQLException {
        SqlShape shape = known.shape();
        String from = " FROM " + session.dialect().from(shape);
        long size = known.size();
        if (size == 0) {
            size = Long.parseLong(session.value("SELECT COUNT(*)" + from));
            budget.requireRoom(where, size, 0);
            if (size == 0) {
                return Map.of();
            }
        }
        Checksum checksum =
                size < LARGE_ROWS ? null : session.dialect().checksum(shape).orElse(null);
        Map<Integer, Bucket> buckets = new HashMap<>();
        Map<Integer, String> changed = new HashMap<>();
        if (checksum != null) {
            for (List<String> sum : session.query("SELECT " + checksum.bucket() + ", COUNT(*), SUM(" + checksum.ofRow()
                    + ")" + from + " GROUP BY 1")) {
                int number = Integer.parseInt(sum.get(0));
                String text = sum.get(1) + " " + sum.get(2);
                if (known.bucket(number).checksum().equals(text)) {
                    buckets.put(number, known.bucket(number));
                } else {
                    changed.put(number, text);
                }
            }
            if (changed.isEmpty()) {
                return buckets;
            }
            from = ", " + checksum.bucket() + from + " WHERE (" + checksum.bucket() + ") IN "
                    + changed.keySet().stream().map(String::valueOf).collect(Collectors.joining(", ", "(", ")"));
        }
        fetch(known, from, checksum != null, where, budget)
                .forEach((number, rows) ->
                        buckets.put(number, known.bucket(number).renewed(changed.getOrDefault(number, ""), rows)));
        return buckets;
    }

    /** @param hasBucket true if the rest of the query begins with a column that has the number of the bucket */
    private Map<Integer, List<String>> fetch(SqlRows known, String rest, boolean hasBucket, String where, Budget budget)
            throws SQLException {
        SqlDialect dialect = session.dialect();
        List<Column> columns = known.shape().columns();
        Map<Integer, List<String>> found = new HashMap<>();
        try (Statement statement = session.statement()) {
            session.borrowed().fetchInParts(statement, CELLS_OF_A_FETCH / columns.size());
            try (ResultSet result = statement.executeQuery(
                    columns.stream().map(dialect::selected).collect(Collectors.joining(", ", "SELECT ", rest)))) {
                StringBuilder packed = new StringBuilder();
                long characters = 0;
                for (int count = 1; result.next(); count++) {
                    packed.setLength(0);
                    for (int index = 0; index < columns.size(); index++) {
                        SqlShape.pack(packed, dialect.value(result, index + 1, columns.get(index)));
                    }
                    String row = packed.toString();
                    characters += row.length();
                    budget.requireRoom(where, count, characters);
                    int number = hasBucket ? result.getInt(columns.size() + 1) : row.hashCode() & (SqlRows.BUCKETS - 1);
                    List<String> rows = found.computeIfAbsent(number, first -> new ArrayList<>());
                    // Most rows come in the same order as before. Taking the known one keeps a second copy of the table
                    // out of memory.
                    List<String> earlier = known.bucket(number).rows();
                    rows.add(
                            rows.size() < earlier.size()
                                            && earlier.get(rows.size()).equals(row)
                                    ? earlier.get(rows.size())
                                    : row);
                }
            }
        }
        return found;
    }
}
