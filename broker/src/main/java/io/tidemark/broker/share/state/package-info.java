/**
 * Implements the share coordinator. A {@link io.tidemark.broker.share.state.ShareCoordinator} stores the delivery state
 * of share partitions in one partition of {@code __share_group_state}.
 *
 * <p>Facts: the records have Kafka's format. Each state is a snapshot and the updates after it; the records before the
 * oldest snapshot can be deleted. Only initialization changes the state epoch, and only a read the leader epoch. State
 * changes in replay only.
 *
 * <p>Pure: no I/O, threads, locks, clock or randomness; methods get the time as {@code nowMs}. Thread rule: a shard is
 * used by one loop only.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.share.state;

import org.jspecify.annotations.NullMarked;
