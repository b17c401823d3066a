package io.tidemark.internal.nodes.journal;

import io.tidemark.broker.types.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The log end offset of each partition, as its leader has last reported it. A {@link Mark} keeps these offsets to tell
 * later records from earlier ones, without a request and without relying on timestamps. Thread-safe.
 */
public final class LogEnds {
    private final Map<TopicPartition, Leaders> leaders = new HashMap<>();
    private final Map<TopicPartition, Long> endOffsets = new HashMap<>();
    private final List<Mark> marks = new ArrayList<>();
    private volatile boolean hasEarlyAnswer;

    /** A leader that is cut off does not learn that it was replaced, so only the newest one counts. */
    private static final class Leaders {
        private final Set<Integer> claiming = new HashSet<>();
        private int newest;
    }

    synchronized void onReplica(int brokerId, TopicPartition partition, boolean leads, long logEndOffset) {
        Leaders known = leaders.computeIfAbsent(partition, first -> new Leaders());
        if (!leads) {
            known.claiming.remove(brokerId);
            return;
        }
        if (known.claiming.add(brokerId)) {
            known.newest = brokerId;
        }
        if (known.newest == brokerId) {
            Long before = endOffsets.put(partition, logEndOffset);
            // The offset falls if the log is truncated or the topic is created again. New records then get the offsets
            // of lost ones.
            long lowest = Math.min(before == null ? 0 : before, logEndOffset);
            for (Mark mark : marks) {
                mark.lowestOffsets.merge(partition, lowest, Math::min);
            }
        }
    }

    /** Notes a write that the leader may answer before it reports it, which is one without {@code acks=all}. */
    void onEarlyAnswer() {
        hasEarlyAnswer = true;
    }

    /** Returns true if there was such a write since the last call. The caller then has to wait for the reports. */
    public boolean takeEarlyAnswer() {
        boolean had = hasEarlyAnswer;
        if (had) {
            hasEarlyAnswer = false;
        }
        return had;
    }

    synchronized void forgetLeader(int brokerId) {
        leaders.values().forEach(known -> known.claiming.remove(brokerId));
    }

    /** Notes that all topics are deleted. The first report of a new one then lowers the marks to 0. */
    synchronized void clear() {
        leaders.clear();
        endOffsets.clear();
    }

    /** Keeps the current offsets until the result is closed. */
    public synchronized Mark mark() {
        Mark mark = new Mark();
        marks.add(mark);
        return mark;
    }

    /** The log end offsets of one moment. */
    public final class Mark implements AutoCloseable {
        /** Has only the partitions that have changed since, so that a mark costs the same in a cluster of any size. */
        private final Map<TopicPartition, Long> lowestOffsets = new HashMap<>();

        private Mark() {}

        /** Returns the offset of the first record that was appended after the mark. */
        public long firstOffset(TopicPartition partition) {
            synchronized (LogEnds.this) {
                return lowestOffsets.getOrDefault(partition, endOffsets.getOrDefault(partition, 0L));
            }
        }

        @Override
        public void close() {
            synchronized (LogEnds.this) {
                marks.remove(this);
            }
        }
    }
}
