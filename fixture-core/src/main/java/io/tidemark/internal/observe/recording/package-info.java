/**
 * Internal: saves the history of a cluster in a file, and turns any instant of it into the data of a new cluster.
 *
 * <p>Everything that a cluster knows is in logs, and their committed parts only grow. So the logs at the end, and the high
 * watermarks over time, tell the state at each instant. What retention, compaction or an unclean election has removed
 * meanwhile is reported as missing.
 *
 * <p>The objects are used by one thread.
 *
 * <h2>Opening an instant</h2>
 *
 * <p>A recording ({@code ClusterRecording}) has one copy of each log, and the high watermarks over time, which the
 * journal keeps. To open an instant, {@code RecordedInstant} cuts each log at its high watermark of that time. The
 * metadata of that time becomes the bootstrap records of a new cluster, so topic ids stay, and no address or session of
 * the recorded nodes does. The brokers then recover as after a crash, and the coordinators load groups and transactions
 * from the cut logs.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.observe.recording;

import org.jspecify.annotations.NullMarked;
