/**
 * Internal: an instance of an application, and what its starts share.
 *
 * <p>These types belong to {@link io.tidemark.chaos.engine}. They keep this package because released signatures reach them, so add no type here.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.judge.run;

import org.jspecify.annotations.NullMarked;
