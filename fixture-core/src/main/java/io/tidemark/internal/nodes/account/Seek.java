package io.tidemark.internal.nodes.account;

import io.tidemark.broker.types.TopicPartition;

/** A consumer has begun to fetch a partition, or has moved to another offset than the next. */
public record Seek(When when, String clientId, String groupId, TopicPartition partition, long offset, Origin origin) {
    /** Where the consumer has got the offset from. */
    public enum Origin {
        LATEST,
        EARLIEST,
        COMMITTED,
        /** From its application, or it continues on a new connection. */
        OWN
    }
}
