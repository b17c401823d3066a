package io.tidemark.chaos.internal.stores;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.tables.ObjectName;
import io.tidemark.internal.content.fields.ValueText;
import io.tidemark.internal.support.text.RecordText;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a table.
 *
 * @param storage changes when the database moves all rows; for PostgreSQL it begins with the kind of the table
 * @param isTransactional false if its engine cannot roll back
 */
record SqlShape(ObjectName name, List<Column> columns, String storage, boolean isTransactional) {
    private static final Set<String> BYTES = Set.of(
            "bytea,binary,varbinary,binary varying,binary large object,java_object,tinyblob,blob,mediumblob,longblob"
                    .split(",", -1));

    /** Where the values of a column come from. */
    enum Source {
        WRITER,
        /** A function such as {@code now()}, unless the writer has one. */
        DEFAULT,
        COUNTER,
        /** Other columns. It cannot be written. */
        COMPUTED
    }

    /** @param type in lower case, without a length */
    record Column(String name, String type, boolean isKey, boolean isNullable, Source source) {
        /** Returns true if its values are read as hexadecimal digits. */
        boolean isBytes() {
            return BYTES.contains(type);
        }

        String field() {
            return name.toLowerCase(Locale.ROOT);
        }

        /** Returns a value as an application would have it: the bytes themselves, and a time in the form of ISO 8601. */
        byte[] content(String value) {
            if (isBytes()) {
                return HexFormat.of().parseHex(value);
            }
            boolean isTime = (type.startsWith("time") || type.equals("datetime")) && !type.endsWith("]");
            return (isTime ? ValueText.isoTime(value) : value).getBytes(UTF_8);
        }
    }

    List<Column> keys() {
        return columns.stream().filter(Column::isKey).toList();
    }

    /** Returns the values of a row that {@link SqlRows} has packed, by the exact names of their columns. */
    Map<String, String> unpacked(String row) {
        Map<String, String> cells = new LinkedHashMap<>();
        int position = 0;
        for (Column column : columns) {
            int colon = row.indexOf(':', position);
            int end = colon + 1 + (colon == position ? 0 : Integer.parseInt(row, position, colon, 10));
            if (colon > position) {
                cells.put(column.name(), row.substring(colon + 1, end));
            }
            position = end;
        }
        return cells;
    }

    /** Appends a value to a packed row. One string for a row takes a fraction of the memory that one for each value would. */
    static void pack(StringBuilder row, @Nullable String value) {
        if (value == null) {
            row.append(':');
        } else {
            row.append(value.length()).append(':').append(value);
        }
    }

    String packed(Map<String, String> row) {
        StringBuilder packed = new StringBuilder();
        columns.forEach(column -> pack(packed, row.get(column.name())));
        return packed.toString();
    }

    /** Returns the names of the columns that the database computes from others. */
    Set<String> computed() {
        return columns.stream()
                .filter(column -> column.source() == Source.COMPUTED)
                .map(Column::name)
                .collect(Collectors.toSet());
    }

    boolean isOnlyComputed(RowChange change) {
        return change.verb() == SqlReach.Verb.UPDATE && computed().containsAll(change.changedCells());
    }

    String idOf(Map<String, String> row) {
        StringBuilder packed = new StringBuilder();
        (keys().isEmpty() ? columns : keys()).forEach(column -> pack(packed, row.get(column.name())));
        return packed.toString();
    }

    /** Returns the values of some columns as an application would have them, by the names of the columns. */
    Map<String, String> shown(Map<String, String> row, Predicate<Column> isWanted) {
        Map<String, String> shown = new LinkedHashMap<>();
        for (Column column : columns) {
            String value = row.get(column.name());
            if (value != null && isWanted.test(column)) {
                shown.put(column.name(), RecordText.shown(column.content(value)));
            }
        }
        return shown;
    }

    Effect effectOf(RowChange change) {
        Map<String, byte[]> contents = new HashMap<>();
        for (Column column : columns) {
            String value = change.row().get(column.name());
            if (value != null) {
                contents.put(column.field(), column.content(value));
            }
        }
        Set<String> fixed = columns.stream()
                .filter(column -> column.type().equals("binary"))
                .map(Column::field)
                .collect(Collectors.toSet());
        return change.effect(String.join(" ", shown(change.row(), Column::isKey).values()), contents, fixed);
    }

    Set<String> generated() {
        return columns.stream()
                .filter(column -> column.isKey() || column.source() != Source.WRITER)
                .map(Column::field)
                .collect(Collectors.toSet());
    }
}
