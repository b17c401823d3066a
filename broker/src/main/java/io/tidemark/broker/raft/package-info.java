/**
 * The consensus of the metadata quorum as a pure state machine: roles, votes, the leader's view of its voters and
 * observers, and the high watermark. {@link io.tidemark.broker.raft.RaftNode} receives the events and returns the
 * effects.
 *
 * <p>Facts: an epoch has at most one leader; a vote and an epoch are durable before other nodes learn of them; the high
 * watermark moves only after a record of the leader's own epoch is durable on a majority; a leader resigns if no
 * majority fetches from it. Pure: no I/O, threads, locks or clock; randomness is seeded. Thread rule: one loop.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.raft;

import org.jspecify.annotations.NullMarked;
