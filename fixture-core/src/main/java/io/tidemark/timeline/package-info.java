/**
 * Internal: puts together what has happened in a cluster. {@link io.tidemark.timeline.ClusterTimeline} merges the
 * metadata log, the records of the coordinators, the journal of the nodes and the {@link
 * io.tidemark.timeline.FaultLog}.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.timeline;

import org.jspecify.annotations.NullMarked;
