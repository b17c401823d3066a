/**
 * Internal: the nodes of a running cluster. {@link io.tidemark.internal.nodes.node.ClusterNodes} has them all, and
 * {@link io.tidemark.internal.nodes.node.ClusterView} is what they report at one moment. All types are thread-safe.
 *
 * <h2>Readiness</h2>
 *
 * <p>Topics are created through the request router of a node, so no client is needed. {@code Readiness} takes snapshots
 * until nothing is missing. After a timeout, the error message says what is still missing. A wait ends at once, with
 * the reason, if a node halts and no disk fault of the test explains that ({@code HaltCheck}).
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.nodes.node;

import org.jspecify.annotations.NullMarked;
