package io.tidemark.chaos.internal.numbered.readers;

import io.tidemark.chaos.internal.tables.ObjectName;
import io.tidemark.chaos.internal.tables.TableScanner;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the tables of one database that change although no statement names them. A trigger that the login cannot list does that, and
 * so does the default of a column that calls a function. It looks only during the baseline, because reading all tables takes time.
 */
final class Survey {
    private final Function<ObjectName, SqlTable> open;
    private final Map<ObjectName, SqlTable> unchanged = new HashMap<>();
    private final Map<ObjectName, SqlTable> found = new LinkedHashMap<>();

    /** The tables that the test writes, or somebody else. */
    private final Set<ObjectName> foreign = new HashSet<>();

    /** The occasions on which a database is read. */
    enum Occasion {
        /** Any look during the baseline, or one that needs all answered writes. */
        BASELINE,
        /** In the baseline, when the test has written the state that an input needs. */
        AFTER_OWN_WRITES,
        AFTER_BASELINE
    }

    /** What the reader of one database cannot know by itself. */
    interface Context {
        Occasion occasion();

        /** Returns the tables that statements to other services name, in lower case. Two services may be one database. */
        Set<String> writtenByOthers();
    }

    Survey(Function<ObjectName, SqlTable> open) {
        this.open = open;
    }

    /** @param room the memory that the tables may take, if they are held whole */
    void read(TableScanner scanner, Collection<ObjectName> unnamed, long changes, Occasion occasion, long room)
            throws SQLException {
        long rest = room
                - unchanged.values().stream().mapToLong(SqlTable::heldBytes).sum();
        for (ObjectName id : unnamed) {
            if (found.containsKey(id) || foreign.contains(id)) {
                continue;
            }
            SqlTable table = unchanged.computeIfAbsent(id, open);
            rest += table.heldBytes();
            table.read(scanner, changes, true, false, rest);
            rest -= table.heldBytes();
            if (table.hasChanged()) {
                unchanged.remove(id);
                if (occasion == Occasion.AFTER_OWN_WRITES) {
                    foreign.add(id);
                } else {
                    found.put(id, table);
                }
            }
        }
    }

    /** Returns the tables that it has given up, because somebody else writes them. */
    Set<ObjectName> foreign() {
        return Set.copyOf(foreign);
    }

    boolean hasFound(ObjectName id) {
        return found.containsKey(id);
    }

    /** Stops looking for tables whose writer is known now. Returns those of them that it had found. */
    Set<ObjectName> release(Predicate<ObjectName> hasWriter) {
        Set<ObjectName> released = found.keySet().stream().filter(hasWriter).collect(Collectors.toSet());
        found.keySet().removeAll(released);
        unchanged.keySet().removeIf(hasWriter);
        foreign.removeIf(hasWriter);
        return released;
    }

    /** Returns the tables that the application seems to write. In the baseline, it gives up one that has changed without a statement. */
    Map<ObjectName, SqlTable> found(Occasion occasion) {
        if (occasion == Occasion.AFTER_BASELINE) {
            unchanged.clear();
        } else {
            found.forEach((id, table) -> {
                if (table.hasChangedAtRest()) {
                    foreign.add(id);
                }
            });
            found.keySet().removeAll(foreign);
        }
        return Map.copyOf(found);
    }
}
