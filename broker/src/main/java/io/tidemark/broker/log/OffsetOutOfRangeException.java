package io.tidemark.broker.log;

import io.tidemark.broker.types.TopicPartition;

/** Thrown when a requested offset is below the log start offset or above the log end offset. */
public final class OffsetOutOfRangeException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    OffsetOutOfRangeException(TopicPartition partition, long offset, long logStartOffset, long logEndOffset) {
        super("Offset " + offset + " is not in the log of " + partition + "; expected " + logStartOffset + " to "
                + logEndOffset);
    }
}
