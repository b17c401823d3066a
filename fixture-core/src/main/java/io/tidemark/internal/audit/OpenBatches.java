package io.tidemark.internal.audit;

import io.tidemark.internal.nodes.account.Write;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A few writes, each of which any {@linkplain Attempts#batchOf attempt of the same batch} finds. Not thread-safe. */
final class OpenBatches {
    private final Map<List<Object>, Write> byBatch = new LinkedHashMap<>();
    /** Most writes are of other batches, which their base timestamps show without a hash of their bytes. */
    private final Set<Long> timestamps = new HashSet<>();

    /** Adds a write, unless there is an attempt of its batch, which it then returns. */
    @Nullable
    Write add(Write write) {
        timestamps.add(write.batch().baseTimestamp());
        return byBatch.putIfAbsent(Attempts.batchOf(write), write);
    }

    /** Removes and returns the attempt of a write's batch; null if there is none. */
    @Nullable
    Write remove(Write write) {
        return mayHave(write) ? byBatch.remove(Attempts.batchOf(write)) : null;
    }

    boolean has(Write write) {
        return mayHave(write) && byBatch.containsKey(Attempts.batchOf(write));
    }

    private boolean mayHave(Write write) {
        return !byBatch.isEmpty() && timestamps.contains(write.batch().baseTimestamp());
    }

    /** Returns the writes in the order in which they were added. */
    List<Write> writes() {
        return List.copyOf(byBatch.values());
    }
}
