package io.tidemark.chaos.internal.tables;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The tables of a database at one moment, and the ways in which a write to one of them can reach others. */
public final class Catalog {
    /** JDBC lists only the current database, and a user may have chosen {@code mysql} or {@code sys} as that. */
    private static final Set<String> NEVER_LISTED = Set.of("information_schema", "pg_catalog", "performance_schema");

    private final boolean hasDatabasesAsSchemas;
    private final String home;
    private final List<ObjectName> plain;

    private final Set<String> views = new HashSet<>();
    /** As JDBC names them, by schema and name alone. */
    private final Map<ObjectName, ObjectName> all = new LinkedHashMap<>();

    private final Map<ObjectName, ObjectName> tops = new HashMap<>();
    /** A query that the database does not understand has no entry. */
    private final Map<CatalogQuery, List<List<String>>> answers = new EnumMap<>(CatalogQuery.class);

    Catalog(BorrowedConnection borrowed, SqlProduct product) throws SQLException {
        Connection connection = borrowed.jdbc();
        hasDatabasesAsSchemas = product.hasDatabasesAsSchemas();
        plain = list(connection, product, Integer.MAX_VALUE, "TABLE", "BASE TABLE");

        list(connection, product, Integer.MAX_VALUE, "VIEW")
                .forEach(view -> views.add(TableQuery.lowerCase(view.name())));
        home = new ObjectName(connection.getCatalog(), schemaOf(connection, product), "").owner();
        connection.rollback();
        for (CatalogQuery query : CatalogQuery.values()) {
            try {
                answers.put(query, query.run(connection, product));
            } catch (SQLException e) {
                borrowed.requireValid(e);
            }
        }
        plain.forEach(id -> all.put(new ObjectName(id.owner(), id.name()), id));
        for (List<String> row : answers.getOrDefault(CatalogQuery.FURTHER_TABLES, List.of())) {
            ObjectName name = ObjectName.at(row, 0);
            all.putIfAbsent(name, hasDatabasesAsSchemas ? new ObjectName(name.owner(), null, name.name()) : name);
        }
        for (List<String> row : answers.getOrDefault(CatalogQuery.PARTITIONS, List.of())) {
            ObjectName part = all.get(ObjectName.at(row, 0));
            ObjectName top = all.get(ObjectName.at(row, 2));
            if (part != null && top != null) {
                tops.put(part, top);
            }
        }
    }

    /** H2 1.4 does not tell the schema of a remote session through JDBC. */
    private static @Nullable String schemaOf(Connection connection, SqlProduct product) throws SQLException {
        return product == SqlProduct.H2
                ? BorrowedConnection.rowsOf(connection.createStatement(), "SELECT SCHEMA()")
                        .getFirst()
                        .getFirst()
                : connection.getSchema();
    }

    /** Returns what JDBC lists, with the current schema first. It stops when it has one more than the most. */
    static List<ObjectName> list(Connection connection, SqlProduct product, int most, String... types)
            throws SQLException {
        List<ObjectName> ids = new ArrayList<>();
        try (ResultSet found = connection.getMetaData().getTables(connection.getCatalog(), null, "%", types)) {
            while (ids.size() <= most && found.next()) {
                ObjectName id = new ObjectName(
                        found.getString("TABLE_CAT"), found.getString("TABLE_SCHEM"), found.getString("TABLE_NAME"));
                if (!NEVER_LISTED.contains(TableQuery.lowerCase(id.owner()))) {
                    ids.add(id);
                }
            }
            String current = schemaOf(connection, product);
            ids.sort(Comparator.comparing(id -> !id.owner().equals(current)));
        } finally {
            connection.rollback();
        }
        return ids;
    }

    /** Returns the tables that JDBC lists, in the order in which they get their names. */
    public List<ObjectName> plain() {
        return plain;
    }

    /** Returns the tables of this database. A partitioned table stands for its partitions. */
    public List<ObjectName> tables() {
        return hasDatabasesAsSchemas
                ? plain
                : all.values().stream().map(this::topOf).distinct().toList();
    }

    /**
     * Returns the tables that a statement may mean, the most likely one first. Without a schema there can be several, because the
     * application may have another search path.
     *
     * @param owner empty if the statement names no schema
     * @param isQuoted true if the case of the table's name counts
     */
    public List<ObjectName> find(String owner, String table, boolean isQuoted) {
        List<ObjectName> found = all.values().stream()
                .filter(id -> id.name().equalsIgnoreCase(table)
                        && (owner.isEmpty() || id.owner().equalsIgnoreCase(owner)))
                .toList();
        if (isQuoted || hasDatabasesAsSchemas) {
            found = preferring(found, id -> id.name().equals(table));
        } else {
            found = preferring(
                    found,
                    id -> id.name().equals(TableQuery.lowerCase(table))
                            || id.name().chars().noneMatch(Character::isLowerCase));
        }
        // The other databases of a server often belong to other tests.
        return (hasDatabasesAsSchemas ? preferring(found, id -> id.owner().equals(home)) : found)
                .stream()
                        .sorted(Comparator.comparing(id -> !id.owner().equals(home)))
                        .map(this::topOf)
                        .distinct()
                        .toList();
    }

    private static List<ObjectName> preferring(List<ObjectName> ids, Predicate<ObjectName> test) {
        return ids.stream().anyMatch(test) ? ids.stream().filter(test).toList() : ids;
    }

    private ObjectName topOf(ObjectName id) {
        return tops.getOrDefault(id, id);
    }

    public boolean hasView(String name) {
        return views.contains(TableQuery.lowerCase(name));
    }

    /** Returns true if a trigger, a rule or a foreign key may carry a write to this table further. */
    public boolean passesOn(ObjectName id, boolean updates, boolean deletes) {
        return mayList(CatalogQuery.TRIGGERS, id)
                || (updates && mayList(CatalogQuery.CASCADING_UPDATES, id))
                || (deletes && mayList(CatalogQuery.CASCADING_DELETES, id));
    }

    private boolean mayList(CatalogQuery query, ObjectName id) {
        List<List<String>> rows = answers.get(query);
        return rows == null
                || rows.stream()
                        .flatMap(row -> Stream.ofNullable(all.get(ObjectName.at(row, 0))))
                        .map(this::topOf)
                        .anyMatch(id::equals);
    }

    /** Returns true if one of these names, in lower case, may be that of a stored function that writes. */
    public boolean mayWrite(Set<String> functions) {
        List<List<String>> rows = answers.get(CatalogQuery.ROUTINES);
        return rows == null
                ? !functions.isEmpty()
                : rows.stream().anyMatch(row -> functions.contains(TableQuery.lowerCase(row.get(1))));
    }
}
