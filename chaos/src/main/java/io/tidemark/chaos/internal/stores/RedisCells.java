package io.tidemark.chaos.internal.stores;

import io.tidemark.chaos.internal.proxy.redis.RedisDumps.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Shows a key of Redis as one row. Each field of a hash, and each member of a set or a sorted set, is a cell of its own. */
final class RedisCells {
    /** Stands before the name of each field, which may be any text. */
    static final String FIELD = ":";

    private static final Set<String> WITH_FIELDS = Set.of("hash", "set", "zset");

    private RedisCells() {}

    static Map<String, String> of(Value value) {
        Map<String, String> cells = new HashMap<>(Map.of("type", value.type()));
        if (WITH_FIELDS.contains(value.type())) {
            value.rows().forEach(row -> cells.put(FIELD + row.get(0), row.get(1)));
        } else {
            cells.put("dump", value.dump());
        }
        return cells;
    }

    /** Returns the commands that give a key the test's fields back, except those that somebody else has changed. */
    static List<List<String>> merging(String key, @Nullable Value ofTest, Value now, OtherRow other) {
        if (other.wasDeleted()
                || !WITH_FIELDS.contains(now.type())
                || (ofTest != null && !ofTest.type().equals(now.type()))) {
            return List.of();
        }
        Map<String, String> found = of(now);
        Map<String, String> wanted = other.merged(ofTest == null ? Map.of() : of(ofTest), found);
        List<List<String>> commands = new ArrayList<>();
        for (String cell : new RowChange("", key, found, wanted).changedCells()) {
            if (cell.startsWith(FIELD)) {
                String field = cell.substring(FIELD.length());
                String value = wanted.get(cell);
                // A key that is empty for a moment would lose its expiry, so the deletions come last.
                commands.add(value == null ? commands.size() : 0, commandOf(now.type(), key, field, value));
            }
        }
        return commands;
    }

    private static List<String> commandOf(String type, String key, String field, @Nullable String value) {
        return switch (type) {
            case "hash" -> value == null ? List.of("HDEL", key, field) : List.of("HSET", key, field, value);
            case "zset" -> value == null ? List.of("ZREM", key, field) : List.of("ZADD", key, value, field);
            default -> List.of(value == null ? "SREM" : "SADD", key, field);
        };
    }
}
