package io.tidemark.chaos.internal.numbered.readers;

import io.tidemark.chaos.internal.proxy.redis.KeyPattern;
import io.tidemark.chaos.internal.proxy.redis.KeyType;
import io.tidemark.chaos.internal.proxy.redis.RedisReader;
import io.tidemark.chaos.internal.tables.Table;
import io.tidemark.chaos.internal.tables.Table.Column;
import io.tidemark.chaos.internal.tables.TableScanner;
import io.tidemark.chaos.internal.time.SystemTime;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/** One reading of a Redis database, which sorts the rows of its keys into tables. */
final class RedisScan implements RedisReader.Receiver {
    private static final List<String> COLUMNS = List.of("key", "field", "value");
    private static final Comparator<List<String>> ORDER =
            Comparator.<List<String>, String>comparing(row -> row.getFirst()).thenComparing(row -> row.get(1));

    /** A new table may take so much, however much the others have taken. */
    private static final long LEAST_ROOM = 2_000;

    private final Set<String> withNewIds;
    private final Predicate<String> isWatched;
    private final Function<String, RedisKeys> patterns;
    private final Map<HeldTable, HeldTable.Reading> readings = new HashMap<>();
    private final long endNanos = SystemTime.nanos() + TimeUnit.SECONDS.toNanos(TableScanner.SCAN_SECONDS);
    private long room;

    private String lastKey = "";
    private KeyPattern lastPattern = KeyPattern.of("");

    /**
     * @param patterns returns the keys with a pattern
     * @param room the memory that new tables may take if they are held whole
     */
    RedisScan(Set<String> withNewIds, Predicate<String> isWatched, Function<String, RedisKeys> patterns, long room) {
        this.withNewIds = withNewIds;
        this.isWatched = isWatched;
        this.patterns = patterns;
        this.room = room;
    }

    /** The rows of a key come together. */
    private String patternOf(String key) {
        if (!key.equals(lastKey)) {
            lastKey = key;

            lastPattern = KeyPattern.of(key);
        }
        return lastPattern.nameAmong(withNewIds);
    }

    @Override
    public boolean wants(String key) {
        String pattern = patternOf(key);
        return isWatched.test(pattern) && patterns.apply(pattern).gap().isEmpty();
    }

    @Override
    public void onRow(RedisReader.Key key, List<String> row) {
        RedisKeys keys = patterns.apply(patternOf(key.name()));
        keys.onKey(key);

        HeldTable table = keys.table(key.isExpiring());
        HeldTable.Reading reading = readingOf(table);
        long before = reading.heldBytes();
        var _ = reading.add(row);
        room -= table.place() == null ? reading.heldBytes() - before : 0;
    }

    private HeldTable.Reading readingOf(HeldTable table) {
        return readings.computeIfAbsent(table, first -> table.beginReading(COLUMNS, Math.max(room, LEAST_ROOM)));
    }

    @Override
    public void onUnreadable(String key, String reason) {
        patterns.apply(patternOf(key)).fail(reason);
    }

    @Override
    public boolean hasEnough() {
        return SystemTime.nanos() - endNanos > 0;
    }

    /** Ends the reading of the keys of one pattern. Returns false if it has to be repeated. */
    boolean end(RedisKeys keys) {
        List<Column> columns = List.of(
                new Column("key", false, false),
                new Column("field", false, keys.types().equals(Set.of(KeyType.STREAM))),
                new Column("value", false, false));
        List<String> keyColumns = keys.types().contains(KeyType.LIST) ? List.of() : COLUMNS.subList(0, 2);
        boolean isDone = true;
        for (boolean isExpiring : List.of(false, true)) {
            isDone &= readingOf(keys.table(isExpiring))
                    .end(new Table(keys.nameOf(isExpiring), columns, keyColumns, List.of()), ORDER);
        }
        return isDone;
    }
}
