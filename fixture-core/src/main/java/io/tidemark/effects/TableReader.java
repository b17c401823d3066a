package io.tidemark.effects;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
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
    private static final int VALIDATION_SECONDS = 2;

    /** For so long, the list of tables and their columns is kept, and a table that could not be read is not tried again. */
    private static final long LIST_MS = 500;

    private final Connection connection;
    private final int mostRows;
    private final Map<TableId, TableQuery> queries = new LinkedHashMap<>();
    private final Map<TableQuery, String> leftOut = new HashMap<>();
    private final TableNames names = new TableNames();
    private final Set<String> gaps = new LinkedHashSet<>();
    private @Nullable ReadingSession session;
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
        startNanos = System.nanoTime();
        String name = connection.getMetaData().getDatabaseProductName();
        SqlProduct product = SqlProduct.named(name).orElse(null);
        if (product == null) {
            gaps.add(gapForLocks(name));
            return List.of();
        }
        if (session == null) {
            prepare();
        } else if (msSince(listedNanos) < LIST_MS) {
            int known = leftOut.size();
            List<Table> tables = readAll(false);
            if (leftOut.size() == known) {
                return tables;
            }
            // A table or a column may have been dropped.
            gaps.clear();
        }
        list(product);
        return readAll(true);
    }

    /** Returns a sentence for each thing that the last {@link #read} has left out. None quotes a value. */
    public List<String> gaps() {
        return List.copyOf(gaps);
    }

    static String gapForLocks(String product) {
        return "Rows in " + product + " were not compared, because reading them could block the application.";
    }

    private void prepare() throws SQLException {
        ReadingSession opened = new ReadingSession(connection);
        session = opened;
        listedNanos = startNanos - TimeUnit.MILLISECONDS.toNanos(LIST_MS);
        opened.begin(READ_MS);
    }

    private void list(SqlProduct product) throws SQLException {
        List<TableId> ids = Catalog.list(connection, MOST_TABLES, "TABLE", "BASE TABLE");
        hasMoreTables = ids.size() > MOST_TABLES;
        List<TableId> kept = ids.subList(0, Math.min(ids.size(), MOST_TABLES));
        queries.keySet().retainAll(kept);
        names.retain(kept);
        kept.forEach(id -> queries.computeIfAbsent(id, first -> new TableQuery(connection, product, id, false)));
        leftOut.clear();
        listedNanos = startNanos;
    }

    private List<Table> readAll(boolean describes) throws SQLException {
        List<Table> tables = new ArrayList<>();
        long bytesLeft = MOST_BYTES;
        queries.keySet().forEach(names::of);
        for (TableQuery query : queries.values()) {
            Optional<TableQuery.Result> result =
                    leftOut.containsKey(query) ? Optional.empty() : readOne(query, describes, bytesLeft);
            if (result.isPresent()) {
                tables.add(result.get().table());
                bytesLeft -= result.get().bytes();
            } else {
                gaps.add("Table " + names.of(query.id()) + " was not compared, because " + leftOut.get(query) + ".");
            }
        }
        if (hasMoreTables) {
            gaps.add("Only the first " + MOST_TABLES + " tables of a database were compared, because it is too large.");
        }
        return List.copyOf(tables);
    }

    private Optional<TableQuery.Result> readOne(TableQuery query, boolean describes, long bytesLeft)
            throws SQLException {
        if (!hasTime()) {
            leftOut.put(query, "reading the database took more than " + READ_MS / 1_000 + " s");
            return Optional.empty();
        }
        Optional<TableQuery.Result> result;
        try {
            if (describes) {
                query.describe();
            }
            result = query.run(names.of(query.id()), mostRows, bytesLeft, this::hasTime, gaps);
            if (result.isEmpty()) {
                leftOut.put(query, "it is too large");
            }
        } catch (SQLException e) {
            requireValid(connection, e);
            // The message of a driver may quote a value.
            leftOut.put(query, "reading it has failed with SQL state " + e.getSQLState());
            result = Optional.empty();
        }
        connection.rollback();
        return result;
    }

    /** Throws the failure of a statement if it has cost the connection. */
    static void requireValid(Connection connection, SQLException failure) throws SQLException {
        if (!connection.isValid(VALIDATION_SECONDS)) {
            throw failure;
        }
    }

    private boolean hasTime() {
        return msSince(startNanos) < READ_MS;
    }

    private static long msSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }

    /** Ends its transaction, and gives the connection its settings back. The connection stays open. */
    @Override
    public void close() throws SQLException {
        ReadingSession open = session;
        session = null;
        if (open != null) {
            open.end();
        }
    }
}
