package io.tidemark.chaos.internal.stores;

import io.tidemark.chaos.internal.stores.SqlShape.Column;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The statements that write one row. */
record RowStatements(SqlDialect dialect) {
    String delete(SqlShape table, Map<String, String> row) {
        return dialect.deleteOne(table, condition(table, row));
    }

    String insert(SqlShape table, Map<String, String> row) {
        List<Column> columns = writable(table).toList();
        return "INSERT INTO " + dialect.nameOf(table.name())
                + columns.stream()
                        .map(column -> dialect.quoted(column.name()))
                        .collect(Collectors.joining(", ", " (", ")"))
                + dialect.overriding()
                + columns.stream()
                        .map(column -> literal(column, row))
                        .collect(Collectors.joining(", ", " VALUES (", ")"));
    }

    /** It also sets the columns that are equal, because one with {@code ON UPDATE} would change otherwise. */
    String update(SqlShape table, Map<String, String> before, Map<String, String> after) {
        return "UPDATE " + dialect.from(table) + " SET "
                + writable(table)
                        .filter(column -> !(column.isKey() || column.source() == SqlShape.Source.COUNTER)
                                || !Objects.equals(before.get(column.name()), after.get(column.name())))
                        .map(column -> dialect.quoted(column.name()) + " = " + literal(column, after))
                        .collect(Collectors.joining(", "))
                + " WHERE " + condition(table, before);
    }

    /** It names all values, so that a row which somebody has changed since the snapshot is not overwritten. */
    String condition(SqlShape table, Map<String, String> row) {
        return table.columns().stream()
                .map(column -> {
                    String value = row.get(column.name());
                    if (value == null) {
                        return dialect.selected(column) + " IS NULL";
                    }
                    return column.isKey() && !column.type().equals("float")
                            ? dialect.quoted(column.name()) + " = " + dialect.literal(column, value)
                            : dialect.has(column, value);
                })
                .collect(Collectors.joining(" AND "));
    }

    private static Stream<Column> writable(SqlShape table) {
        return table.columns().stream().filter(column -> column.source() != SqlShape.Source.COMPUTED);
    }

    private String literal(Column column, Map<String, String> row) {
        String value = row.get(column.name());
        return value == null ? "NULL" : dialect.literal(column, value);
    }
}
