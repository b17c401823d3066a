package io.tidemark.chaos.internal.tables;

import io.tidemark.chaos.internal.time.SystemTime;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads the committed rows of all tables of one database, as often as it is asked. It only selects. Each table has a transaction
 * of its own, so that the reader never waits for one lock while it holds another. Used by one thread at a time.
 *
 * <p>Names are in lower case, and a table has its schema in its name only if another one has taken the name. Columns of dates and
 * times are left out, unless they are part of the primary key.
 */
public final class TableReader implements AutoCloseable {
    static final int MOST_TABLES = 200;

    private static final int MOST_BYTES = 16 << 20;
    private static final int READ_MS = 10_000;

    /** For so long, the list of tables and their columns is kept, and a table that could not be read is not tried again. */
    private static final long LIST_MS = 500;

    private final Connection connection;
    private final int mostRows;
    private final Set<ObjectName> ids = new LinkedHashSet<>();
    private final Map<ObjectName, String> leftOut = new HashMap<>();
    private final TableNames names = new TableNames();
    private final Set<String> gaps = new LinkedHashSet<>();
    private @Nullable TableScanner scanner;
    private boolean hasMoreTables;
    private long listedNanos;
    private long startNanos;

    /**
     * Creates a reader that has the connection to itself until it is closed.
     *
     * @param connection without work that is still to be committed
     * @param mostRows a table with more rows is a gap
     */
    public TableReader(Connection connection, int mostRows) {
        this.connection = connection;
        this.mostRows = mostRows;
    }

    /**
     * Returns the tables that it can read in full.
     *
     * @throws SQLException if the connection is broken, or the tables cannot be listed. The message may quote a secret
     */
    public List<Table> read() throws SQLException {
        gaps.clear();
        startNanos = SystemTime.nanos();
        SqlProduct product = SqlProduct.of(connection).orElse(null);
        if (product == null) {
            gaps.add(gapForLocks(connection));
            return List.of();
        }
        TableScanner open = scanner;
        if (open == null) {
            open = new TableScanner(connection, product, false);
            scanner = open;
            listedNanos = startNanos - TimeUnit.MILLISECONDS.toNanos(LIST_MS);
            open.begin(READ_MS);
        } else if (msSince(listedNanos) < LIST_MS) {
            int known = leftOut.size();
            List<Table> tables = readAll(open, false);
            if (leftOut.size() == known) {
                return tables;
            }
            // A table or a column may have been dropped.
            gaps.clear();
        }
        list(open, product);
        return readAll(open, true);
    }

    /** Returns a sentence for each thing that the last {@link #read} has left out. None quotes a value. */
    public List<String> gaps() {
        return List.copyOf(gaps);
    }

    public static String gapForLocks(Connection connection) throws SQLException {
        return "Rows in " + connection.getMetaData().getDatabaseProductName()
                + " were not compared, because reading them could block the application.";
    }

    private void list(TableScanner open, SqlProduct product) throws SQLException {
        List<ObjectName> found = Catalog.list(connection, product, MOST_TABLES, "TABLE", "BASE TABLE");
        hasMoreTables = found.size() > MOST_TABLES;
        List<ObjectName> kept = found.subList(0, Math.min(found.size(), MOST_TABLES));
        ids.retainAll(kept);
        ids.addAll(kept);
        open.retain(kept);
        names.retain(kept);
        leftOut.clear();
        listedNanos = startNanos;
    }

    private List<Table> readAll(TableScanner open, boolean describes) throws SQLException {
        List<Table> tables = new ArrayList<>();
        long bytesLeft = MOST_BYTES;
        ids.forEach(names::of);
        for (ObjectName id : ids) {
            Optional<TableQuery.Result> result =
                    leftOut.containsKey(id) ? Optional.empty() : readOne(open, id, describes, bytesLeft);
            if (result.isPresent()) {
                tables.add(result.get().table());
                bytesLeft -= result.get().bytes();
            } else {
                gaps.add("Table " + names.of(id) + " was not compared, because " + leftOut.get(id) + ".");
            }
        }
        if (hasMoreTables) {
            gaps.add("Only the first " + MOST_TABLES + " tables of a database were compared, because it is too large.");
        }
        return List.copyOf(tables);
    }

    private Optional<TableQuery.Result> readOne(TableScanner open, ObjectName id, boolean describes, long bytesLeft)
            throws SQLException {
        if (!hasTime()) {
            leftOut.put(id, "reading the database took more than " + READ_MS / 1_000 + " s");
            return Optional.empty();
        }
        try {
            Optional<TableQuery.Result> result = open.run(id, query -> {
                if (describes) {
                    query.describe();
                }
                return query.run(names.of(id), mostRows, bytesLeft, this::hasTime, gaps);
            });
            if (result.isEmpty()) {
                leftOut.put(id, "it is too large");
            }
            return result;
        } catch (TableScanner.UnreadableException e) {
            leftOut.put(id, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private boolean hasTime() {
        return msSince(startNanos) < READ_MS;
    }

    private static long msSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(SystemTime.nanos() - nanos);
    }

    /** Ends its transaction, and gives the connection its settings back. The connection stays open. */
    @Override
    public void close() throws SQLException {
        TableScanner open = scanner;
        scanner = null;
        if (open != null) {
            open.close();
        }
    }
}
