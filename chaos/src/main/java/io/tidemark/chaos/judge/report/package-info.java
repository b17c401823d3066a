/**
 * Internal: the typed result of a run, and the one function that concludes from it.
 *
 * <p>These types belong to {@link io.tidemark.chaos.engine}. They keep this package because released signatures reach them, so add no type here.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.judge.report;

import org.jspecify.annotations.NullMarked;
