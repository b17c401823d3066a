package io.tidemark.settings;

import io.tidemark.broker.types.ApiStatus;

/**
 * Says what happens to the replicas on a broker that is removed from the cluster.
 *
 * <pre>{@code
 * cluster.removeBroker(3, HeldReplicas.MOVE);
 * }</pre>
 */
@ApiStatus.Stable
public enum HeldReplicas {
    /** The broker is not removed as long as it holds replicas. */
    REFUSE,
    /**
     * The replicas are first moved to other brokers, as {@code kafka-reassign-partitions} does. Each partition keeps
     * its number of replicas, and all of them are in sync.
     */
    MOVE,
    /**
     * The replicas are given up. The broker stays in the assignment of their partitions, so these are under-replicated,
     * or have no leader if no other broker has the records. This lasts until the partitions are reassigned or a broker
     * with the same id is added.
     */
    ABANDON
}
