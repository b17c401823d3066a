/**
 * Manages the replicas that this broker hosts. {@link io.tidemark.broker.replication.HostedPartitions} follows the
 * metadata: it opens and deletes logs, and makes this broker the leader or a follower of each partition. The
 * {@code partition} package decides on high watermarks, truncations and ISR changes; this package carries the decisions
 * out.
 *
 * <p>Facts: there is one fetcher per leader broker, with one link and one fetch session. There is at most one
 * AlterPartition request to the controller at a time. Requests and listeners that wait for a partition are notified
 * after the task of the loop in which it has changed. Thread rule: everything runs on the node's loop.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.replication;

import org.jspecify.annotations.NullMarked;
