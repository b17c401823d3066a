package io.tidemark.chaos.internal.stores;

import io.tidemark.chaos.internal.stores.SqlReach.Verb;
import io.tidemark.chaos.internal.tables.ObjectName;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/** The row counts in the responses of one replay. They are an upper bound, because a transaction may be rolled back. Thread-safe. */
final class RowCounts {
    private final Map<SqlReach, Count> counts = new ConcurrentHashMap<>();

    private record Count(AtomicLong rows, AtomicLong requestsWithoutCount) {}

    /** Returns what takes the count of the response. */
    LongConsumer onRequest(SqlReach reach) {
        Count count = counts.computeIfAbsent(reach, first -> new Count(new AtomicLong(), new AtomicLong()));
        count.requestsWithoutCount().incrementAndGet();
        return rows -> {
            if (rows >= 0) {
                count.rows().addAndGet(rows);
                count.requestsWithoutCount().decrementAndGet();
            }
        };
    }

    void clear() {
        counts.clear();
    }

    /** Returns false if the application cannot have made so many changes to a table. */
    boolean cover(ObjectName table, List<RowChange> changes) {
        return changes.stream().filter(change -> change.after() != null).count() <= most(table, Verb.INSERT)
                && changes.stream().filter(change -> change.before() != null).count() <= most(table, Verb.DELETE);
    }

    /** An update counts too, because one that changes a key looks like a deletion and an insert. */
    private long most(ObjectName table, Verb verb) {
        long most = 0;
        for (Map.Entry<SqlReach, Count> one : counts.entrySet()) {
            List<SqlReach.Access> writes = one.getKey().accesses().stream()
                    .filter(access ->
                            access.table().mayBe(table) && (access.verb() == verb || access.verb() == Verb.UPDATE))
                    .toList();
            boolean lacksCount = one.getValue().requestsWithoutCount().get() > 0;
            if (one.getKey().isOpaque() || writes.stream().anyMatch(access -> lacksCount || !access.isCounted())) {
                return Long.MAX_VALUE;
            }
            most += writes.isEmpty() ? 0 : one.getValue().rows().get();
        }
        return most;
    }
}
