/**
 * Internal: what the JVMs need that a build tool starts for one run of its tests, so that they can share a folder of reports.
 *
 * <p>All types are thread-safe.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.support.forks;

import org.jspecify.annotations.NullMarked;
