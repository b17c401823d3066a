/**
 * Internal: puts together what has happened in a cluster. {@link io.tidemark.internal.observe.timeline.ClusterTimeline} merges the
 * metadata log, the records of the coordinators, the journal of the nodes and the {@link
 * io.tidemark.internal.observe.timeline.FaultLog}.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.observe.timeline;

import org.jspecify.annotations.NullMarked;
