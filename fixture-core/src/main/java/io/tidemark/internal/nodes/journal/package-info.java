/**
 * A record of what happens in a running cluster, for the evidence of a failed test: the offsets of each replica over
 * time, client connections, and the log lines of the nodes.
 *
 * <p>The memory is bounded. The history of a replica always covers the whole time, at a resolution that decreases with
 * its length. Only the newest connections and log lines are kept. The nodes report events when they happen, so an idle
 * cluster causes no work. {@link io.tidemark.internal.nodes.journal.ClusterJournal} is thread-safe; the other types are immutable.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.nodes.journal;

import org.jspecify.annotations.NullMarked;
