/**
 * Defines the replicated state machine that the group coordinator and the transaction coordinator implement. A
 * {@link io.tidemark.broker.coordinator.CoordinatorShard} handles a request by returning records and a reply. The
 * runtime appends the records to the shard's partition, replays them, and sends the reply once the high watermark has
 * passed them. The transaction coordinator changes its logged state only in replay. The group coordinator changes the
 * members of classic groups earlier, and undoes that if the append fails.
 *
 * <p>Pure: no I/O, threads, locks, clock or randomness. Thread rule: a shard is used by one loop only.
 *
 * <h2>State that changes outside replay</h2>
 *
 * <p>Replay is the only place where logged state changes, except for classic groups:
 *
 * <ul>
 *   <li><b>Controller:</b> a request directly changes only state that is not in the log, such as broker sessions.
 *   <li><b>Transaction coordinator:</b> a request stores the proposed metadata beside the committed metadata, and
 *       decisions use only the latter.
 *   <li><b>Group coordinator:</b> committed offsets, new assignments and the deletion of a group take effect only in
 *       replay. The members and the generation of a classic group change in memory before the append, as in Kafka. If
 *       the log refuses the records, the shard undoes a new group and a static member's new id, and rebalances a group
 *       whose assignment is lost ({@code CoordinatorShard.onAppendFailed}, {@code UnloggedChange}). A group that has
 *       lost its last member stays empty.
 * </ul>
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.coordinator;

import org.jspecify.annotations.NullMarked;
