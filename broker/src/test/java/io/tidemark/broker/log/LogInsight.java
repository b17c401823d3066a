package io.tidemark.broker.log;

import java.util.List;

/** Gives the simulation access to the internal state of a log. */
public final class LogInsight {
    private LogInsight() {}

    /** Returns the objects of the segments. One that compaction has replaced may have the same offsets and size. */
    public static List<Object> segments(PartitionLog log) {
        return List.copyOf(log.segments().byBaseOffset().values());
    }
}
