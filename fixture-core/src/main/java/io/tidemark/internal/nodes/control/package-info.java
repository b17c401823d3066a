/**
 * Controls the nodes of a running cluster, on every backend alike. {@link io.tidemark.internal.nodes.control.ClusterControl} injects
 * faults by commands to the nodes, and distributes what they report.
 *
 * <p>The state of a fault is here and not in a node: how often it was triggered, and whether it is healed. A node only
 * has the data that it needs to apply the fault. All types are thread-safe.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.nodes.control;

import org.jspecify.annotations.NullMarked;
