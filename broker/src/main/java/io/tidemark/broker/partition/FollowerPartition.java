package io.tidemark.broker.partition;

import java.util.function.IntFunction;

/**
 * A follower's state of one partition, for one leader epoch: decides where to truncate the log after it has diverged
 * from the leader's, and tracks the high watermark.
 *
 * <p>A response with a diverging epoch truncates the log and does not advance the high watermark, so that the high
 * watermark never covers a record that the leader does not have (KAFKA-14704).
 */
public final class FollowerPartition {
    private final int leaderId;
    private final int leaderEpoch;
    private long highWatermark;
    private boolean hasGivenUp;

    /**
     * Creates the state when this broker becomes a follower.
     *
     * @param leaderId the leader's broker id, or {@link io.tidemark.broker.metadata.PartitionRegistration#NO_LEADER}
     * @param leaderEpoch the leader epoch to send in every fetch
     * @param highWatermark the high watermark that this replica knows
     */
    public FollowerPartition(int leaderId, int leaderEpoch, long highWatermark) {
        this.leaderId = leaderId;
        this.leaderEpoch = leaderEpoch;
        this.highWatermark = highWatermark;
    }

    /**
     * Returns the truncation after a fetch whose last fetched epoch diverges from the leader's log (KIP-279, KIP-595).
     * If the leader's epoch is unknown here too, the truncation is one step of several: the next fetch sends an older
     * epoch, until both logs have the same one.
     *
     * @param leaders the largest epoch in the leader's log up to the one in the fetch, with its end offset
     * @param localEpochEnd looks up the same in the local log
     * @param logEndOffset the local log end offset
     */
    public FollowerEffect onDivergingEpoch(
            LeaderEpochEnd leaders, IntFunction<LeaderEpochEnd> localEpochEnd, long logEndOffset) {
        long offset = truncationOffset(leaders, localEpochEnd, logEndOffset);
        highWatermark = Math.min(highWatermark, offset);
        // Needed even at the log's own end, to remove an epoch in which this replica led without writing. Otherwise
        // every later fetch would send that epoch and get the same divergence.
        return new FollowerEffect.Truncate(offset);
    }

    private long truncationOffset(
            LeaderEpochEnd leaders, IntFunction<LeaderEpochEnd> localEpochEnd, long logEndOffset) {
        if (leaders.endOffset() < 0) {
            // No common epoch is known. Both logs have at least the committed records.
            return highWatermark;
        }
        if (leaders.leaderEpoch() < 0) {
            return Math.min(leaders.endOffset(), logEndOffset);
        }
        LeaderEpochEnd local = localEpochEnd.apply(leaders.leaderEpoch());
        if (!local.isDefined()) {
            return Math.min(leaders.endOffset(), logEndOffset);
        }
        if (local.leaderEpoch() == leaders.leaderEpoch()) {
            return Math.min(Math.min(local.endOffset(), leaders.endOffset()), logEndOffset);
        }
        return Math.min(local.endOffset(), logEndOffset);
    }

    /**
     * Handles a fetch from an offset that the leader does not have.
     *
     * @param leaderStartOffset the leader's log start offset
     * @param leaderEndOffset the leader's log end offset
     * @param logEndOffset the local log end offset
     */
    public FollowerEffect onOffsetOutOfRange(long leaderStartOffset, long leaderEndOffset, long logEndOffset) {
        if (leaderEndOffset < logEndOffset) {
            highWatermark = Math.min(highWatermark, leaderEndOffset);
            return new FollowerEffect.Truncate(leaderEndOffset);
        }
        if (leaderStartOffset > logEndOffset) {
            // The start offset counts as committed. Otherwise this replica, once it is the leader, would return
            // offsets below its log.
            highWatermark = leaderStartOffset;
            return new FollowerEffect.TruncateFully(leaderStartOffset);
        }
        return new FollowerEffect.ContinueFetching();
    }

    /** Fetches nothing more in this leader epoch. Kafka's follower does that with a batch that does not fit its log. */
    public void giveUp() {
        hasGivenUp = true;
    }

    public boolean hasGivenUp() {
        return hasGivenUp;
    }

    /**
     * Handles the new end of the truncated log. It may be lower than requested, because a log is truncated between
     * batches.
     */
    public void onTruncated(long logEndOffset) {
        highWatermark = Math.min(highWatermark, logEndOffset);
    }

    /**
     * Advances the high watermark to the leader's, at most to the local log end offset, after fetched records were
     * appended. The high watermark never decreases, even if the leader's is lower after an election, because committed
     * records stay committed.
     *
     * @return true if the high watermark has changed
     */
    public boolean onFetched(long leaderHighWatermark, long logStartOffset, long logEndOffset) {
        long bounded = Math.min(leaderHighWatermark, logEndOffset);
        long next = Math.max(Math.max(highWatermark, bounded), logStartOffset);
        boolean isMoved = next != highWatermark;
        highWatermark = next;
        return isMoved;
    }

    public int leaderId() {
        return leaderId;
    }

    public int leaderEpoch() {
        return leaderEpoch;
    }

    public long highWatermark() {
        return highWatermark;
    }
}
