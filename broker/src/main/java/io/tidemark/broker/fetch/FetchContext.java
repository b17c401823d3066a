package io.tidemark.broker.fetch;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.FetchResponse;
import java.util.List;

/** A fetch request, completed with the partitions of its session. */
public interface FetchContext {
    /** Returns NONE, or the reason why the whole request is refused. There is nothing to read in that case. */
    default ErrorCode error() {
        return ErrorCode.NONE;
    }

    /** Returns the partitions to read, in order. */
    List<FetchItem> items();

    /** Returns the log start offset in the session's last response for a partition, or -1. */
    default long toldLogStartOffset(FetchItem item) {
        return -1;
    }

    /**
     * Creates the response, and records in the session what it contains. Called once.
     *
     * @param fetched the data of every item, in the order of the items
     */
    FetchResponse respond(List<FetchedPartition> fetched, long nowMs);
}
