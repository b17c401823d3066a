/**
 * The replication state of one partition, as its leader and its followers see it: the progress of each replica, the
 * in-sync replicas (ISR), the high watermark, and the offset to which a follower truncates its log.
 *
 * <p>{@link io.tidemark.broker.partition.LeaderPartition} takes events (an append, a follower's fetch, time passing,
 * the controller's responses) and returns {@link io.tidemark.broker.partition.LeaderEffect}s;
 * {@link io.tidemark.broker.partition.FollowerPartition} does the same for a follower. Neither accesses a log.
 *
 * <p>Facts: the high watermark is the lowest log end offset over the <em>maximal</em> ISR. It never decreases, and it
 * advances only while the committed ISR has at least {@code min(min.insync.replicas, replica count)} members. A
 * proposed ISR and a committed ISR are different types. At most one proposal is pending.
 *
 * <p>Pure: no I/O, threads, locks, clock or randomness; the time is a parameter, in milliseconds of the node's
 * monotonic clock. Thread rule: an instance is used by one loop only.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.partition;

import org.jspecify.annotations.NullMarked;
