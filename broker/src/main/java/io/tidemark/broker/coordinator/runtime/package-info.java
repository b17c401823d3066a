/**
 * Runs coordinator shards on the partitions of their topic. When this node becomes the leader of a partition,
 * {@link io.tidemark.broker.coordinator.runtime.CoordinatorRuntime} loads its shard; when the node loses the
 * leadership, it discards the shard. The records of each decision are appended as one batch, which the leader epoch
 * fences, and are then replayed. The reply is sent when the high watermark has passed them.
 *
 * <p>Facts: a shard's logged state is never ahead of the local log; a reply never depends on records that a failover
 * could truncate; while a shard is loading, requests fail with COORDINATOR_LOAD_IN_PROGRESS, and without one with
 * NOT_COORDINATOR.
 *
 * <p>Thread rule: everything runs on the node's loop.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.coordinator.runtime;

import org.jspecify.annotations.NullMarked;
