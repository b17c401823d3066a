package io.tidemark.broker.replication;

import io.tidemark.broker.fetch.FetchItem;
import io.tidemark.broker.protocol.message.FetchResponse;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** The state of a fetcher for one of its partitions. */
final class FollowedPartition {
    private static final long OVERDUE_MS = 10;

    private final HostedPartition partition;
    private final int leaderEpoch;
    private final Backoff backoff;
    private long notBeforeMs = Long.MIN_VALUE;
    private boolean isOutOfRange;
    private boolean awaitsDisk;
    private boolean isMovedToRemote;
    private boolean isBehind = true;

    /** The leader's offsets in the last response, if that had a diverging epoch. */
    private @Nullable LeaderOffsets atDivergence;

    private record LeaderOffsets(long highWatermark, long logStartOffset) {}

    FollowedPartition(HostedPartition partition, int leaderEpoch, long maxBackoffMs) {
        this.partition = partition;
        this.leaderEpoch = leaderEpoch;
        this.backoff = new Backoff(maxBackoffMs);
    }

    HostedPartition partition() {
        return partition;
    }

    int leaderEpoch() {
        return leaderEpoch;
    }

    /** Returns the next fetch: from the log end offset, with the leader epoch of the last record. */
    FetchItem item(int maxBytes) {
        OptionalInt latest = partition.log().latestEpoch();
        return new FetchItem(
                partition.id().topicId(),
                partition.id().topic(),
                partition.id().partition(),
                leaderEpoch,
                partition.logEndOffset(),
                latest.orElse(-1),
                partition.logStartOffset(),
                maxBytes,
                partition.highWatermark());
    }

    void onSuccess() {
        backoff.reset();
        notBeforeMs = Long.MIN_VALUE;
        isOutOfRange = false;
    }

    /** Sets whether this replica was behind the leader's high watermark after the last fetch. */
    void isBehind(boolean behind) {
        isBehind = behind;
    }

    boolean isBehind() {
        return isBehind;
    }

    void retryNow() {
        if (!awaitsDisk) {
            backoff.reset();
            notBeforeMs = Long.MIN_VALUE;
        }
    }

    /** Fetches nothing until {@link #onDiskReady}, which is expected at a time. */
    void awaitDisk(long untilMs) {
        awaitsDisk = true;
        notBeforeMs = untilMs;
    }

    void onDiskReady() {
        awaitsDisk = false;
        notBeforeMs = Long.MIN_VALUE;
    }

    void onDivergence(FetchResponse.PartitionData data) {
        atDivergence = new LeaderOffsets(data.highWatermark(), data.logStartOffset());
    }

    /**
     * Returns whether a response only repeats the offsets of the one with the diverging epoch. Kafka's follower does not apply
     * them there, and its fetch session does not repeat them. So it keeps its log start offset until the partition changes,
     * and has deleted records if it becomes the leader before. Tidemark's fetcher opens new sessions more often.
     */
    boolean repeatsDivergence(FetchResponse.PartitionData data) {
        boolean isEmpty = data.records() == null || data.records().sizeInBytes() == 0;
        if (!isEmpty || !new LeaderOffsets(data.highWatermark(), data.logStartOffset()).equals(atDivergence)) {
            forgetDivergence();
        }
        return atDivergence != null;
    }

    void forgetDivergence() {
        atDivergence = null;
    }

    void onError(long nowMs) {
        forgetDivergence();
        notBeforeMs = nowMs + backoff.next();
    }

    /** Handles OFFSET_OUT_OF_RANGE: the bounds of the leader's log have to be requested before the next fetch. */
    void onOutOfRange() {
        isOutOfRange = true;
    }

    boolean isOutOfRange() {
        return isOutOfRange;
    }

    /** Sets whether the leader has answered OFFSET_MOVED_TO_TIERED_STORAGE, and has not been asked for its tiers since. */
    void isMovedToRemote(boolean moved) {
        isMovedToRemote = moved;
    }

    boolean isMovedToRemote() {
        return isMovedToRemote;
    }

    boolean isReady(long nowMs) {
        return !awaitsDisk && notBeforeMs <= nowMs;
    }

    /** Returns when it may be ready. A wait for the disk outlasts its time if a test advances the clock. */
    long notBeforeMs(long nowMs) {
        return notBeforeMs > nowMs ? notBeforeMs : nowMs + OVERDUE_MS;
    }
}
