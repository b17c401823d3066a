package io.tidemark.chaos.internal.stores;

import io.tidemark.chaos.internal.proxy.sql.SqlName;
import io.tidemark.chaos.internal.tables.ObjectName;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * The tables from which Hibernate draws blocks of ids. They are treated like sequences: they go on during the replays, so that the ids
 * differ, are not compared, and are set back at the end. A counter of the application has the same shape, so only Hibernate's own
 * query makes a table one of these. Thread-safe.
 */
final class IdTables {
    private static final Pattern DRAWS = Pattern.compile(
            "select (?:\\S+ as id_val from \\S+|tbl\\.\\S+ from \\S+ tbl where tbl\\.[^\\s=]+ ?= ?\\?) for (?:no key )?update\\b");

    private final Set<ObjectName> tables = ConcurrentHashMap.newKeySet();

    /** Sees a statement without its values. */
    void onSql(String sql) {
        if (DRAWS.matcher(sql).lookingAt()) {
            SqlName.readBy(sql).forEach(table -> tables.add(new ObjectName(table.owner(), table.name())));
        }
    }

    boolean has(ObjectName table) {
        return tables.stream().anyMatch(table::mayBe);
    }
}
