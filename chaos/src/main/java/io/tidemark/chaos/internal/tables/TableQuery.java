package io.tidemark.chaos.internal.tables;

import io.tidemark.chaos.internal.tables.Table.Column;
import io.tidemark.internal.content.fields.ValueText;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Selects the rows of one table. It keeps what it knows of the columns until they change. */
final class TableQuery {
    private static final int QUERY_SECONDS = 2;
    private static final int CELL_BYTES = 50;
    private static final int CELLS_OF_A_FETCH = 2_000;
    private static final int LONGEST_LOB = 1 << 20;

    private static final Set<Integer> NUMBERS = Set.of(
            Types.TINYINT,
            Types.SMALLINT,
            Types.INTEGER,
            Types.BIGINT,
            Types.DECIMAL,
            Types.NUMERIC,
            Types.REAL,
            Types.FLOAT,
            Types.DOUBLE);
    private static final Set<Integer> TEXTS = Set.of(
            Types.CHAR,
            Types.VARCHAR,
            Types.LONGVARCHAR,
            Types.NCHAR,
            Types.NVARCHAR,
            Types.CLOB,
            Types.BOOLEAN,
            Types.BIT,
            Types.OTHER);
    private static final Set<Integer> BYTES =
            Set.of(Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB, Types.JAVA_OBJECT);
    private static final Set<Integer> TIMES =
            Set.of(Types.DATE, Types.TIME, Types.TIMESTAMP, Types.TIME_WITH_TIMEZONE, Types.TIMESTAMP_WITH_TIMEZONE);

    private final BorrowedConnection borrowed;
    private final Connection connection;
    private final SqlProduct product;
    private final ObjectName id;
    private final boolean readsTimes;
    private final List<Selected> selected = new ArrayList<>();
    private List<String> keyColumns = List.of();
    private List<String> definition = List.of();

    /** The rows of the table, and about how much memory they take. */
    record Result(Table table, long bytes) {}

    private enum Form {
        TEXT,
        TIME,
        BYTES,
        CLOB,
        BLOB,
        /** The number of a large object of PostgreSQL. */
        REFERENCE
    }

    private record Selected(Column column, String expression, Form form, boolean isFloat) {}

    /** @param readsTimes false to leave out dates and times that are no part of the primary key */
    TableQuery(BorrowedConnection borrowed, SqlProduct product, ObjectName id, boolean readsTimes) {
        this.borrowed = borrowed;
        this.connection = borrowed.jdbc();
        this.product = product;
        this.id = id;
        this.readsTimes = readsTimes;
    }

    /** Looks at the columns. Only if they are new does it ask for more, which costs a driver several queries. */
    void describe() throws SQLException {
        try (Statement statement = statement(QUERY_SECONDS);
                ResultSet none = statement.executeQuery("SELECT *" + from() + " WHERE 1 = 0")) {
            ResultSetMetaData all = none.getMetaData();
            List<String> found = new ArrayList<>();
            for (int index = 1; index <= all.getColumnCount(); index++) {
                found.add(all.getColumnLabel(index) + " " + all.getColumnType(index));
            }
            if (!found.equals(definition)) {
                definition = List.of();
                selected.clear();
                List<String> keys = primaryKey();
                for (int index = 1; index <= all.getColumnCount(); index++) {
                    if (readsTimes
                            || !TIMES.contains(all.getColumnType(index))
                            || keys.contains(all.getColumnLabel(index))) {
                        selected.add(select(all, index));
                    }
                }
                keyColumns = keys.stream().map(TableQuery::lowerCase).toList();

                definition = found;
            }
        }
    }

    TableScanner.Shape shape(String name) {
        return new TableScanner.Shape(
                tableOf(name, List.of()), namesOf(one -> one.form() == Form.TIME), namesOf(Selected::isFloat));
    }

    private Set<String> namesOf(Predicate<Selected> test) {
        return selected.stream().filter(test).map(one -> one.column().name()).collect(Collectors.toSet());
    }

    private Table tableOf(String name, List<List<String>> rows) {
        return new Table(name, selected.stream().map(Selected::column).toList(), keyColumns, rows);
    }

    private List<String> primaryKey() throws SQLException {
        Map<Integer, String> byPosition = new TreeMap<>();
        try (ResultSet keys = connection.getMetaData().getPrimaryKeys(id.catalog(), id.schema(), id.name())) {
            while (keys.next()) {
                byPosition.put(keys.getInt("KEY_SEQ"), keys.getString("COLUMN_NAME"));
            }
        }
        return List.copyOf(byPosition.values());
    }

    private Selected select(ResultSetMetaData all, int index) throws SQLException {
        int type = all.getColumnType(index);
        String typeName = lowerCase(all.getColumnTypeName(index));
        Form form = formOf(type, typeName);
        Column column = new Column(
                lowerCase(all.getColumnLabel(index)),
                NUMBERS.contains(type) && !typeName.equals("money"),
                all.isAutoIncrement(index) || form == Form.REFERENCE,
                !NUMBERS.contains(type) && !TEXTS.contains(type) && !TIMES.contains(type));
        String quoted = quotedForSession(all.getColumnLabel(index));
        boolean areBits = product == SqlProduct.MYSQL && (type == Types.BIT || type == Types.BOOLEAN);
        return new Selected(
                column,
                product.bounded(areBits ? quoted + " + 0" : quoted, form == Form.BYTES),
                form,
                type == Types.REAL || type == Types.FLOAT || type == Types.DOUBLE);
    }

    private Form formOf(int type, String typeName) {
        if (product == SqlProduct.H2 && (type == Types.CLOB || type == Types.BLOB)) {
            return type == Types.CLOB ? Form.CLOB : Form.BLOB;
        }
        if (readsTimes && TIMES.contains(type)) {
            return Form.TIME;
        }
        if (typeName.equals("oid")) {
            return Form.REFERENCE;
        }
        return BYTES.contains(type) && !typeName.equals("uuid") ? Form.BYTES : Form.TEXT;
    }

    /** Returns nothing if the table exceeds a bound. Adds a gap for each column that it cannot read in full. */
    Optional<Result> run(String name, int mostRows, long mostBytes, BooleanSupplier hasTime, Set<String> gaps)
            throws SQLException {
        int most = (int) Math.min(mostRows, mostBytes / CELL_BYTES / width());
        List<List<String>> rows = new ArrayList<>();
        AtomicLong bytes = new AtomicLong();
        Map<String, String> ofColumns = new LinkedHashMap<>();
        Predicate<List<String>> keep = row -> {
            rows.add(row);
            row.forEach(value -> bytes.addAndGet(CELL_BYTES + value.length()));
            return rows.size() <= most && bytes.get() <= mostBytes && hasTime.getAsBoolean();
        };
        boolean isWhole = scan(most + 1, QUERY_SECONDS, keep, ofColumns);
        ofColumns
                .keySet()
                .forEach(column -> gaps.add(
                        selected.stream()
                                        .anyMatch(one -> one.form() == Form.REFERENCE
                                                && one.column().name().equals(column))
                                ? "The large objects in " + name + "." + column + " were not compared."
                                : "Only the first megabyte of a value in " + name + "." + column + " was compared."));
        if (!isWhole) {
            return Optional.empty();
        }
        rows.sort(Table.ROW_ORDER);
        return Optional.of(new Result(tableOf(name, rows), bytes.get()));
    }

    /** Returns false if the receiver has stopped it. Puts the reason for each column that it cannot read in full. */
    boolean scan(int mostRows, int seconds, Predicate<List<String>> receiver, Map<String, String> gaps)
            throws SQLException {
        String list = selected.isEmpty()
                ? "1"
                : String.join(", ", selected.stream().map(Selected::expression).toList());
        try (Statement statement = statement(seconds)) {
            borrowed.fetchInParts(statement, CELLS_OF_A_FETCH / width());
            try (ResultSet found = statement.executeQuery("SELECT " + list + from() + product.limit(mostRows))) {
                while (found.next()) {
                    String[] row = new String[selected.size()];
                    for (int index = 0; index < row.length; index++) {
                        row[index] = cell(found, index + 1, selected.get(index), gaps);
                    }
                    if (!receiver.test(List.of(row))) {
                        return false;
                    }
                }
            }
        }
        return true;
    }

    private int width() {
        return Math.max(1, selected.size());
    }

    long count(int most, int seconds) throws SQLException {
        // H2 knows the size of a table, and would copy the rows of a subquery.
        String rows = product == SqlProduct.H2 ? from() : " FROM (SELECT 1" + from() + product.limit(most + 1) + ") t";
        try (Statement statement = statement(seconds);
                ResultSet found = statement.executeQuery("SELECT COUNT(*)" + rows)) {
            return found.next() ? found.getLong(1) : 0;
        }
    }

    private String cell(ResultSet row, int index, Selected column, Map<String, String> gaps) throws SQLException {
        return switch (column.form()) {
            case TEXT -> ValueText.cut(Objects.requireNonNullElse(row.getString(index), ""), Table.LONGEST_CELL);
            case TIME -> ValueText.isoTime(Objects.requireNonNullElse(row.getString(index), ""));
            case BYTES -> Table.cellOf(Objects.requireNonNullElse(row.getBytes(index), new byte[0]));
            case CLOB -> {
                Clob text = row.getClob(index);
                yield text == null
                        ? ""
                        : ValueText.cut(
                                text.getSubString(1, readable(text.length(), column, gaps)), Table.LONGEST_CELL);
            }
            case BLOB -> {
                Blob bytes = row.getBlob(index);
                yield bytes == null ? "" : Table.cellOf(bytes.getBytes(1, readable(bytes.length(), column, gaps)));
            }
            case REFERENCE -> {
                gaps.put(column.column().name(), "refers to large objects");
                yield Objects.requireNonNullElse(row.getString(index), "");
            }
        };
    }

    private int readable(long length, Selected column, Map<String, String> gaps) {
        if (length > LONGEST_LOB) {
            gaps.put(column.column().name(), "has a value of more than 1 MB");
        }
        return (int) Math.min(length, LONGEST_LOB);
    }

    private Statement statement(int seconds) throws SQLException {
        Statement statement = connection.createStatement();
        // H2 would keep the timeout for the next user of the connection.
        if (product != SqlProduct.H2) {
            statement.setQueryTimeout(seconds);
        }
        return statement;
    }

    private String from() throws SQLException {
        return " FROM " + (id.owner().isEmpty() ? "" : quotedForSession(id.owner()) + ".")
                + quotedForSession(id.name());
    }

    /** These readers leave the mode of a session as it is, so they ask the driver, which may follow MySQL's {@code ANSI_QUOTES}. */
    private String quotedForSession(String identifier) throws SQLException {
        return SqlProduct.quoted(identifier, connection.getMetaData().getIdentifierQuoteString());
    }

    static String lowerCase(String identifier) {
        return identifier.toLowerCase(Locale.ROOT);
    }
}
