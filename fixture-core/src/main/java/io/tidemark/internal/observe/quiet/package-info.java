/**
 * Internal: finds out whether the applications of a cluster have finished their work. {@link
 * io.tidemark.internal.observe.quiet.QuietCheck} reads the cluster, {@link io.tidemark.internal.observe.quiet.OpenWork} decides from plain values who still
 * has something to do. {@link io.tidemark.internal.observe.quiet.ProcessingProof} asks for more: that given input was received and
 * finished, and that no producer holds a record. Its result is a list of {@link io.tidemark.internal.observe.quiet.Obstacle}s.
 *
 * <p>Nothing here runs before a test asks. Thread rule: any thread, each call with its own objects.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.observe.quiet;

import org.jspecify.annotations.NullMarked;
