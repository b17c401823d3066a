/**
 * Implements the membership of share groups (KIP-932): heartbeats, assignments, and which partitions a group reads.
 * {@link io.tidemark.broker.group.share.ShareGroups} has the groups of one shard.
 *
 * <p>Facts: a share group has no committed offsets; the share coordinator has the state of its deliveries. A partition
 * is assigned when this state exists, so a new group gets its first partitions with the second heartbeat. Several
 * members can have the same partition, so nothing has to be revoked before it is assigned. All changes happen in
 * replay.
 *
 * <p>Pure and for one loop only, like all packages of groups.
 *
 * <h2>The parts of a share group</h2>
 *
 * <p>Three parts of the cluster serve a share group (KIP-932):
 *
 * <ul>
 *   <li>The <b>group coordinator</b> has its members and assigns partitions to them ({@code group.share}).
 *   <li>The <b>leader of each partition</b> decides which member gets which records, and keeps their locks and delivery
 *       counts in memory ({@code SharePartition}). A member's acknowledgement takes effect, and is answered, when it is
 *       stored.
 *   <li>The <b>share coordinator</b> stores these states in {@code __share_group_state} ({@code ShareCoordinator}). A
 *       new leader reads the state and continues from it. Records that were acquired and not acknowledged are then
 *       delivered again.
 * </ul>
 *
 * <p>Rejected records, and those that were delivered too often, are archived. If the group has a dead-letter queue
 * (KIP-1191), they are written to it first ({@code DeadLetterQueues}), and a new leader continues this.
 *
 * <p>All brokers call the share coordinators through {@code SharePersister}, which repeats a call while its coordinator
 * moves.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.group.share;

import org.jspecify.annotations.NullMarked;
