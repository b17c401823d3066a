package io.tidemark.broker.fetch;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.FetchResponse;

/** A partition of a fetch session: the reader's last request for it, and the last values that were sent. */
final class SessionPartition {
    /** The value after an error, so that the next response without an error counts as a change. */
    private static final long NOT_TOLD = -1;

    private FetchItem item;
    private long toldHighWatermark = NOT_TOLD;
    private long toldLogStartOffset = NOT_TOLD;

    SessionPartition(FetchItem item) {
        this.item = item;
    }

    FetchItem item() {
        return item;
    }

    long toldLogStartOffset() {
        return toldLogStartOffset;
    }

    void update(FetchItem newItem) {
        item = newItem;
    }

    /** Records a response, and returns whether it contains anything new for the reader. */
    boolean recordResponse(FetchResponse.PartitionData data) {
        boolean isNews = hasRecords(data) || isAhead(data);
        if (data.highWatermark() != toldHighWatermark) {
            toldHighWatermark = data.highWatermark();
            isNews = true;
        }
        if (data.logStartOffset() != toldLogStartOffset) {
            toldLogStartOffset = data.logStartOffset();
            isNews = true;
        }
        if (data.preferredReadReplica() >= 0
                || data.divergingEpoch().epoch() >= 0
                || data.divergingEpoch().endOffset() >= 0) {
            isNews = true;
        }
        if (data.errorCode() != ErrorCode.NONE.code()) {
            toldHighWatermark = NOT_TOLD;
            isNews = true;
        }
        return isNews;
    }

    /**
     * Returns whether the high watermark is ahead of the reader's. A reader may not have applied an earlier response,
     * because it was lost or had a diverging epoch, so the one in the reader's own request counts.
     */
    private boolean isAhead(FetchResponse.PartitionData data) {
        return data.highWatermark() > item.highWatermark();
    }

    static boolean hasRecords(FetchResponse.PartitionData data) {
        return data.records() != null && data.records().sizeInBytes() > 0;
    }
}
