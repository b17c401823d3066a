package io.tidemark.chaos.internal.stores;

import io.tidemark.chaos.internal.tables.ObjectName;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A foreign key from a child table to its parent.
 *
 * @param columns those of the parent, by those of the child
 * @param onUpdate what the database does to the child when a parent is updated; reading if it only checks
 */
record ForeignKey(
        ObjectName child,
        ObjectName parent,
        Map<String, String> columns,
        SqlReach.Verb onUpdate,
        SqlReach.Verb onDelete) {
    static List<ForeignKey> readAll(SqlSession session) throws SQLException {
        Map<List<String>, Map<String, String>> keys = new LinkedHashMap<>();
        for (List<String> row : session.query(session.dialect().foreignKeys())) {
            keys.computeIfAbsent(row.subList(0, 7), key -> new LinkedHashMap<>())
                    .put(row.get(7), row.get(8));
        }
        List<ForeignKey> all = new ArrayList<>();
        keys.forEach((key, columns) -> all.add(new ForeignKey(
                ObjectName.at(key, 1),
                ObjectName.at(key, 3),
                columns,
                verbOf(key.get(5), SqlReach.Verb.UPDATE),
                verbOf(key.get(6), SqlReach.Verb.DELETE))));
        return all;
    }

    /** PostgreSQL has a letter for each rule. */
    private static SqlReach.Verb verbOf(String rule, SqlReach.Verb ofCascade) {
        return switch (rule) {
            case "CASCADE", "c" -> ofCascade;
            case "SET NULL", "SET DEFAULT", "n", "d" -> SqlReach.Verb.UPDATE;
            default -> SqlReach.Verb.READ;
        };
    }

    /** Returns the key that a row of the child refers to. */
    Stream<List<String>> referenceOf(@Nullable Map<String, String> childRow) {
        return valuesOf(childRow, columns.keySet());
    }

    /** Returns the keys that a change of the parent adds or takes away. */
    Stream<List<String>> changedKeysOf(RowChange change) {
        List<List<String>> before = valuesOf(change.before(), columns.values()).toList();
        List<List<String>> after = valuesOf(change.after(), columns.values()).toList();
        return before.equals(after) ? Stream.empty() : Stream.concat(before.stream(), after.stream());
    }

    /** A collation may ignore the case and trailing spaces. */
    private static Stream<List<String>> valuesOf(@Nullable Map<String, String> row, Collection<String> names) {
        return Stream.ofNullable(row)
                .filter(cells -> cells.keySet().containsAll(names))
                .map(cells -> names.stream()
                        .map(name -> cells.getOrDefault(name, "").strip().toLowerCase(Locale.ROOT))
                        .toList());
    }
}
