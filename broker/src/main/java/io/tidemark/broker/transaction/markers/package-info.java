/**
 * Writes the markers of ended transactions to their partitions.
 * {@link io.tidemark.broker.transaction.markers.MarkerSender} sends WriteTxnMarkers to the leader of each partition,
 * including this node, and retries until it succeeds, even if the leadership moves. There is one request at a time to
 * each leader, with all markers that are waiting for it ({@code MarkerQueue}).
 *
 * <p>Facts: a transaction is complete only when each of its partitions has acknowledged the marker or was deleted. If a
 * partition answers that the coordinator is fenced, the transaction is dropped here, since a newer coordinator handles
 * it. Nothing is persisted here: a new coordinator reads from its log which markers are still missing.
 *
 * <p>Thread rule: everything runs on the node's loop.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.transaction.markers;

import org.jspecify.annotations.NullMarked;
