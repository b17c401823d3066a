package io.tidemark.broker.faults.request;

import io.tidemark.broker.protocol.message.FetchRequest.FetchPartition;
import io.tidemark.broker.protocol.message.FetchResponse.EpochEndOffset;
import io.tidemark.broker.protocol.message.FetchResponse.PartitionData;
import io.tidemark.broker.time.Loop;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One fetch of one partition by a stalled follower, with what the answers have shown of the leader's log since the
 * follower has had this offset. On the loop of the leader only.
 *
 * <p>A fetch is hidden from the leader by turning it into a probe: a fetch from beyond the end of the log. The leader
 * takes that for a diverged log, so it records no progress, and answers at once with its high watermark, its log start
 * offset and the end of the named epoch. The follower gets this answer without the divergence.
 */
final class StalledFetch {
    /** How long an answer proves that the follower lacks nothing. A follower that runs fetches again at once. */
    private static final long FRESH_MS = 1_000;

    private static final long NONE = -1;

    private final int leaderEpoch;
    private final int lastEpoch;
    private final long offset;
    private final long logStartOffset;
    private final boolean isHidden;
    private final boolean isProbe;

    private long highWatermark = NONE;
    /** An offset of the next batch that the follower lacks. */
    private long missingOffset = NONE;
    /** The follower's log start offset that the leader is taken to know. */
    private long toldLogStartOffset;

    private boolean isOffsetTold;
    private boolean isPrefix;
    private boolean lacksNothing;

    /**
     * @param fromOffset the first offset that the stall withholds
     * @param before the previous fetch of this follower and partition
     */
    StalledFetch(FetchPartition fetch, long fromOffset, @Nullable StalledFetch before) {
        leaderEpoch = fetch.currentLeaderEpoch();
        lastEpoch = fetch.lastFetchedEpoch();
        offset = fetch.fetchOffset();
        logStartOffset = fetch.logStartOffset();
        toldLogStartOffset = logStartOffset;
        isPrefix = lastEpoch < 0;
        boolean wasAtEnd = false;
        if (before != null && before.leaderEpoch == leaderEpoch && before.offset == offset) {
            highWatermark = before.highWatermark;
            missingOffset = before.missingOffset;
            toldLogStartOffset = before.toldLogStartOffset;
            isOffsetTold = before.isOffsetTold;
            isPrefix = before.isPrefix;
            wasAtEnd = before.lacksNothing;
        }
        isHidden = missingOffset != NONE && missingOffset >= fromOffset && offset >= highWatermark && !hasNews();
        boolean mayLack = missingOffset == NONE && offset >= fromOffset && !wasAtEnd;
        isProbe = isHidden || mayLack;
    }

    /** Returns true if the high watermark or a deletion of records may wait for this fetch. */
    private boolean hasNews() {
        return (offset > highWatermark && !isOffsetTold) || logStartOffset != toldLogStartOffset;
    }

    /** Returns true if the follower is known to lack a withheld record, and the leader does not see the fetch. */
    boolean isHidden() {
        return isHidden;
    }

    /** Changes the fetch to what the leader gets. Until the follower's log is known to fit, a probe names its epoch. */
    void change(FetchPartition fetch) {
        if (isProbe) {
            fetch.setFetchOffset(Long.MAX_VALUE).setLastFetchedEpoch(isPrefix ? leaderEpoch : lastEpoch);
        }
    }

    /** Learns from an answer without an error, and changes it to what the follower gets. */
    void onAnswer(PartitionData answer, Loop loop) {
        highWatermark = answer.highWatermark();
        if (isProbe) {
            onProbed(answer);
        } else if (answer.divergingEpoch().epoch() < 0) {
            onFetched(FetchedBatch.in(answer), loop);
        }
    }

    private void onProbed(PartitionData answer) {
        EpochEndOffset end = answer.divergingEpoch();
        if (!isPrefix && (end.epoch() < lastEpoch || end.endOffset() < offset)) {
            // The log has really diverged, and this is the answer that the follower's own fetch would get.
            return;
        }
        isPrefix = true;
        answer.setDivergingEpoch(new EpochEndOffset());
        if (end.endOffset() > offset) {
            missingOffset = Math.max(missingOffset, offset);
        } else {
            lacksNothing = end.epoch() == leaderEpoch;
        }
    }

    private void onFetched(List<FetchedBatch> batches, Loop loop) {
        isPrefix = true;
        isOffsetTold = true;
        toldLogStartOffset = logStartOffset;
        if (batches.isEmpty()) {
            lacksNothing = true;
            loop.schedule(FRESH_MS, () -> lacksNothing = false);
        } else {
            missingOffset = batches.getFirst().lastOffset();
        }
    }
}
