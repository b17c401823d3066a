/**
 * Internal: saves the history of a cluster in a file, and turns any instant of it into the data of a new cluster.
 *
 * <p>Everything that a cluster knows is in logs, and their committed parts only grow. So the logs at the end, and the high
 * watermarks over time, tell the state at each instant. What retention, compaction or an unclean election has removed
 * meanwhile is reported as missing.
 *
 * <p>The objects are used by one thread.
 */
@NullMarked
package io.tidemark.recording;

import org.jspecify.annotations.NullMarked;
