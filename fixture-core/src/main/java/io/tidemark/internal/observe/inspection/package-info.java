/**
 * Internal: reads the state of groups, producers and transactions from their coordinators and leaders. The requests go
 * through the request routers of the brokers, so they need no client and create no topic.
 *
 * <p>The inspections never wait. The handles first call {@code Settling}, which waits for what is only under way.
 *
 * <h2>Snapshots</h2>
 *
 * <p>A snapshot is taken on a node's loop, between two tasks, and is immutable. The newest metadata of any node counts
 * as the controller's decisions. A leader's high watermark counts only if the leader acts under the leader epoch that
 * the controller gave it. A view of one topic or partition copies only its replicas, so a loop over partitions stays linear.
 *
 * <p>An {@code Expectation} on a snapshot is {@code Met}, {@code NotYet} or {@code Never}, and {@code eventually()}
 * ends at once at {@code Never}. A topic that a wait has seen counts as deleted for good if newer metadata does not
 * contain it. A closed cluster ends every wait; a node that is down ends none.
 *
 * <p>The states of producers and transactions are requested through the brokers' request routers. Records and segments
 * are read from the files.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.observe.inspection;

import org.jspecify.annotations.NullMarked;
