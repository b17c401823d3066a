package io.tidemark.internal.nodes.account;

import io.tidemark.broker.types.TopicPartition;

/** An offset that a coordinator has accepted. One in a transaction counts only if that is committed. */
public record Commit(
        When when, String clientId, String groupId, TopicPartition partition, long offset, boolean isTransactional) {}
