package io.tidemark.broker.disk;

import io.tidemark.broker.types.TopicPartition;

/** Decides whether a call of a broker reaches the remote store of tiered storage. Called on the node's loop. */
@FunctionalInterface
public interface RemoteAccess {
    /** Lets every call pass. */
    RemoteAccess OPEN = (call, waitedMs) -> Decision.PASS;

    /** @param waitedMs for how long the call has been held; 0 only when it is new */
    Decision decide(Call call, long waitedMs);

    /** The operations of a remote store. */
    enum Operation {
        COPY,
        READ,
        DELETE
    }

    /** An operation on the segment from {@code startOffset} to {@code endOffset}, exclusive. */
    record Call(Operation operation, TopicPartition partition, long startOffset, long endOffset) {}

    /** The ways in which a call continues. */
    enum Decision {
        PASS,
        /** The broker asks again after a few milliseconds. */
        HOLD,
        /** The call fails with a retriable error. */
        UNAVAILABLE,
        /** The call fails because the segment does not exist. */
        NOT_FOUND
    }
}
