package io.tidemark.broker.fetch;

import io.tidemark.broker.time.Clock;
import io.tidemark.broker.time.Loop;
import io.tidemark.broker.types.TopicPartition;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Decides when a leader answers the followers that lack only a new high watermark (KIP-1166). They wait until the next
 * turn of the loop, because a producer that is acknowledged now has often sent its next request already. They then get
 * both in one response. Under sustained load, they wait until the high watermark has stood still for 5 ms. On the node's
 * loop only.
 */
public final class HighWatermarkAnnouncements {
    /** Load is sustained after this many advances, each at most {@link #MOST_GAP_MS} after the previous one. */
    private static final int SUSTAINED_ADVANCES = 100;

    private static final long MOST_GAP_MS = 5;

    private final Clock clock;
    private final Loop loop;
    private final Consumer<List<TopicPartition>> onDue;

    /** The partitions whose high watermarks have advanced since the timer was set. */
    private final Set<TopicPartition> advanced = new LinkedHashSet<>();

    /** The partitions that the timer announces. */
    private final Set<TopicPartition> timed = new LinkedHashSet<>();

    private boolean hasTimer;
    private long lastAdvanceMs;
    private long advancesInRow;

    /** @param onDue receives the partitions whose followers are to be answered now */
    public HighWatermarkAnnouncements(Clock clock, Loop loop, Consumer<List<TopicPartition>> onDue) {
        this.clock = clock;
        this.loop = loop;
        this.onDue = onDue;
    }

    /** Holds a new high watermark back. Call {@link #schedule} when the producers have their responses. */
    public void onAdvanced(TopicPartition partition) {
        long nowMs = clock.elapsedMs();
        advancesInRow = nowMs - lastAdvanceMs <= MOST_GAP_MS ? advancesInRow + 1 : 1;
        lastAdvanceMs = nowMs;
        timed.remove(partition);
        advanced.add(partition);
    }

    /** Returns whether a new high watermark alone ends the wait of a follower's fetch now. */
    public boolean isDue(TopicPartition partition) {
        return !advanced.contains(partition) && !timed.contains(partition);
    }

    /** Sets the timer for the high watermarks that are held back. */
    public void schedule() {
        if (!hasTimer && !advanced.isEmpty()) {
            hasTimer = true;
            timed.addAll(advanced);
            advanced.clear();
            // Unlike a task, a timer without a delay runs after the loop has read its sockets once more.
            loop.schedule(advancesInRow > SUSTAINED_ADVANCES ? MOST_GAP_MS : 0, this::announce);
        }
    }

    private void announce() {
        List<TopicPartition> due = List.copyOf(timed);
        timed.clear();
        hasTimer = false;
        onDue.accept(due);
        schedule();
    }
}
