/**
 * Internal: audits what became of the writes and the consumers of a cluster.
 *
 * <p>An {@link io.tidemark.internal.audit.Audit} knows of no incident. It compares the account of what clients were answered
 * with the logs, so it also serves tests that inject their own faults.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.audit;

import org.jspecify.annotations.NullMarked;
