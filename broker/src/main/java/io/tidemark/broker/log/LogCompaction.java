package io.tidemark.broker.log;

import io.tidemark.broker.log.producer.ProducerStates;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How far one log is compacted, and whether a cleaner is compacting it now. Use it only on the node's loop. */
public final class LogCompaction {
    /** Value of {@link #cleanedTo()} for a log that was never compacted. */
    public static final long NEVER_CLEANED = -1;

    private final LogEnvironment environment;
    private final PartitionLog log;
    private final LogSegments segments;
    private final ProducerStates producers;
    private final LeaderEpochs epochs;
    private long cleanedTo = NEVER_CLEANED;
    private @Nullable LogCleaning running;

    /** Whether the running compaction has forced the leader epochs and the producer state. */
    private boolean isStateForced;

    LogCompaction(
            LogEnvironment environment,
            PartitionLog log,
            LogSegments segments,
            ProducerStates producers,
            LeaderEpochs epochs) {
        this.environment = environment;
        this.log = log;
        this.segments = segments;
        this.producers = producers;
        this.epochs = epochs;
    }

    /** Returns the first offset that compaction has not processed yet, or {@link #NEVER_CLEANED}. */
    public long cleanedTo() {
        return cleanedTo;
    }

    /** Records that compaction has processed the log up to an offset (exclusive). */
    public void cleanedTo(long offset) {
        cleanedTo = Math.min(offset, log.logEndOffset());
        if (cleanedTo != NEVER_CLEANED) {
            epochs.onCompacted();
        }
    }

    /** Returns the current segments; the active one is the last. */
    public List<SegmentSource> segments() {
        return LogCleaning.sources(segments, log.logEndOffset());
    }

    /**
     * Hands the closed segments to a cleaner.
     *
     * @throws IllegalStateException if the log is already being compacted
     */
    public LogCleaning start() {
        if (running != null) {
            throw new IllegalStateException("Log of " + log.topicPartition() + " is being compacted already");
        }
        LogCleaning started = new LogCleaning(environment, log, segments, producers);
        running = started;
        isStateForced = false;
        return started;
    }

    /** Returns whether the log is being compacted. */
    public boolean isRunning() {
        return running != null;
    }

    /** Ends a compaction that is running, because its segments are about to change. */
    void end() {
        if (running != null) {
            running.end();
        }
    }

    /** Ends a compaction that is running as if the process was killed. */
    void abandon() {
        LogCleaning abandoned = running;
        running = null;
        if (abandoned != null) {
            abandoned.abandon();
        }
    }

    void onEnded() {
        running = null;
    }

    void onTruncated(long logEndOffset) {
        cleanedTo = Math.min(cleanedTo, logEndOffset);
    }

    /**
     * Records durably that the log may have offset gaps from now on, so that the next start does not take them for
     * damage. Also forces the leader epochs and the producer state, which recovery cannot read from removed batches.
     */
    void beforeSegmentsAreReplaced() throws IOException {
        if (!isStateForced) {
            epochs.onCompacted();
            epochs.write();
            log.localTier().forceProducersAt(segments.active().baseOffset());
            isStateForced = true;
        }
        if (cleanedTo == NEVER_CLEANED) {
            cleanedTo = segments.first().baseOffset();
            environment.compactedLogs().write();
        }
    }
}
