package io.tidemark.chaos.internal.suite.effects;

import io.tidemark.chaos.internal.tables.TableReader;
import io.tidemark.internal.support.waiting.Wait;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.sql.DataSource;

/** Follows the rows of an application's databases. One that has failed is not read again. */
final class Databases {
    static final int MOST_ROWS = 2_000;
    private static final int READ_SECONDS = 5;

    private final Map<String, DataSource> sources;
    private final Set<String> gaps;
    private final long readMs;
    private Map<String, ComparedRows> last = Map.of();
    private boolean hasLostATable;

    Databases(Map<String, DataSource> sources, Set<String> gaps) {
        this(sources, gaps, TimeUnit.SECONDS.toMillis(READ_SECONDS));
    }

    private Databases(Map<String, DataSource> sources, Set<String> gaps, long readMs) {
        this.sources = new TreeMap<>(sources);
        this.gaps = gaps;
        this.readMs = readMs;
    }

    /** Returns the tables of all databases; none if one of these cannot be read in this time. */
    static Map<String, ComparedRows> readOnce(Map<String, DataSource> sources, long readMs) {
        Databases once = new Databases(sources, new LinkedHashSet<>(), readMs);
        once.changes();
        return once.sources.size() == sources.size() ? once.last : Map.of();
    }

    /** Returns the tables as the last call of {@link #changes} has read them. */
    Map<String, ComparedRows> tables() {
        return last;
    }

    /** Returns what has changed since the last call. */
    List<Change> changes() {
        Map<String, ComparedRows> before = last;
        Map<String, ComparedRows> now = new TreeMap<>();
        for (Map.Entry<String, DataSource> source : new TreeMap<>(sources).entrySet()) {
            read(source.getKey(), source.getValue()).forEach((id, table) -> now.put(source.getKey() + " " + id, table));
        }
        last = now;
        hasLostATable = !now.keySet().containsAll(before.keySet());
        return now.entrySet().stream()
                .flatMap(table ->
                        table.getValue().changesSince(before.getOrDefault(table.getKey(), table.getValue())).stream())
                .toList();
    }

    /** Returns true if a row differs from the last call, also if it was only replaced. The first call compares with no tables. */
    boolean differ() {
        Map<String, ComparedRows> before = last;
        changes();
        return !last.equals(before);
    }

    /** Returns true if the last call of {@link #changes} could not read a table that the one before could. */
    boolean hasLostATable() {
        return hasLostATable;
    }

    /** Uses a thread of its own, which has no transaction of the test, and which may wait for an empty pool. */
    private Map<String, ComparedRows> read(String name, DataSource source) {
        if (sharesAConnection(source)) {
            return giveUp(name, "it has only one connection");
        }
        Set<String> leftOut = new LinkedHashSet<>();
        FutureTask<Map<String, ComparedRows>> reading = new FutureTask<>(() -> rowsOf(source, leftOut));
        Thread thread = new Thread(reading, "tidemark-tables");
        thread.setDaemon(true);
        thread.start();
        try {
            Map<String, ComparedRows> tables = Wait.get(reading, readMs, TimeUnit.MILLISECONDS);
            gaps.addAll(leftOut);
            return tables;
        } catch (ExecutionException e) {
            // The message of a driver may quote a URL with its password.
            return giveUp(
                    name,
                    "reading has failed with "
                            + Objects.requireNonNullElse(e.getCause(), e)
                                    .getClass()
                                    .getSimpleName());
        } catch (TimeoutException e) {
            // The thread is left to end by itself: an interrupt would close the files of an embedded database.
            return giveUp(name, "reading took more than " + READ_SECONDS + " s");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return giveUp(name, "the test was interrupted");
        }
    }

    private static Map<String, ComparedRows> rowsOf(DataSource source, Set<String> leftOut) throws SQLException {
        Map<String, ComparedRows> tables = new TreeMap<>();
        try (Connection connection = source.getConnection();
                TableReader reader = new TableReader(connection, MOST_ROWS)) {
            if (connection.getTransactionIsolation() == Connection.TRANSACTION_SERIALIZABLE) {
                leftOut.add(TableReader.gapForLocks(connection));
            } else {
                reader.read().forEach(table -> tables.put(table.name(), ComparedRows.of(table)));
                leftOut.addAll(reader.gaps());
            }
        }
        return tables;
    }

    /** Closing the connection of this class of Spring would close it for the application. */
    private static boolean sharesAConnection(DataSource source) {
        return Stream.<Class<?>>iterate(source.getClass(), Objects::nonNull, Class::getSuperclass)
                .anyMatch(type -> type.getSimpleName().equals("SingleConnectionDataSource"));
    }

    private Map<String, ComparedRows> giveUp(String name, String reason) {
        sources.remove(name);
        gaps.add("The rows of [" + name + "] were not compared: " + reason + ".");
        return Map.of();
    }
}
