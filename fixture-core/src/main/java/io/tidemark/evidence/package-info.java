/**
 * The evidence that a failed test leaves: the history and the state of its cluster, as text and as a self-contained
 * HTML page. {@link io.tidemark.evidence.Evidence} writes both.
 *
 * <p>The evidence is read from the cluster's files, its journal and a snapshot at the time when it is written. The page
 * contains no scripts and refers to no other files. It can be written from any thread.
 */
@NullMarked
package io.tidemark.evidence;

import org.jspecify.annotations.NullMarked;
