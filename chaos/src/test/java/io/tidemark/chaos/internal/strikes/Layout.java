package io.tidemark.chaos.internal.strikes;

import io.tidemark.Cluster;

/** The clusters on which an incident must have the same result. */
enum Layout {
    THREE_BROKERS,
    ONE_BROKER,
    COMBINED_NODE;

    /** Returns a cluster with the topics of a {@link Biller}. */
    Cluster.Builder builder() {
        Cluster.Builder builder = switch (this) {
            case THREE_BROKERS -> Cluster.builder().brokers(3).config("min.insync.replicas", "2");
            case ONE_BROKER -> Cluster.builder().brokers(1).combined(false);
            case COMBINED_NODE -> Cluster.builder().brokers(1).combined(true);
        };
        return builder.topic("orders").topic("bills").topic("dead-letters");
    }
}
