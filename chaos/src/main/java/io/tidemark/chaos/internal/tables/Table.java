package io.tidemark.chaos.internal.tables;

import io.tidemark.internal.content.fields.ValueText;
import java.util.Comparator;
import java.util.List;

/**
 * The content of a table at one moment.
 *
 * @param name unique within its database
 * @param keyColumns the names of the columns that identify a row; empty if there are none
 * @param rows each with a value for each column; empty text stands for null
 */
public record Table(String name, List<Column> columns, List<String> keyColumns, List<List<String>> rows) {
    /** A longer value is cut, and ends with a digest of the whole. Most JSON in a cell is shorter, and can be split into fields. */
    static final int LONGEST_CELL = 4_000;

    public static final Comparator<List<String>> ROW_ORDER = Table::compare;

    /**
     * A column of a table.
     *
     * @param isGenerated true if the database chooses the values, as for an auto-increment column
     * @param isEncoded true for bytes and arrays, whose text is only a rendering
     */
    public record Column(String name, boolean isNumber, boolean isGenerated, boolean isEncoded) {
        public Column(String name, boolean isNumber, boolean isGenerated) {
            this(name, isNumber, isGenerated, false);
        }
    }

    public Table {
        columns = List.copyOf(columns);
        keyColumns = List.copyOf(keyColumns);
        rows = List.copyOf(rows);
    }

    /** Returns bytes as the text of a cell. */
    public static String cellOf(byte[] bytes) {
        return ValueText.cut(bytes, LONGEST_CELL);
    }

    /** Returns 64 bits that differ for different rows, except by a very rare chance. */
    public static long digestOf(List<String> row) {
        long digest = 0;
        for (String cell : row) {
            for (int index = 0; index < cell.length(); index++) {
                digest = mixed(digest, cell.charAt(index));
            }
            // No character has this value, so the end of a cell counts.
            digest = mixed(digest, 1 << Character.SIZE);
        }
        return digest;
    }

    private static long mixed(long digest, int next) {
        long product = (digest + next + 1) * 0x9E3779B97F4A7C15L;
        return product ^ (product >>> 29);
    }

    private static int compare(List<String> one, List<String> other) {
        int order = 0;
        for (int index = 0; order == 0 && index < one.size(); index++) {
            order = one.get(index).compareTo(other.get(index));
        }
        return order;
    }
}
