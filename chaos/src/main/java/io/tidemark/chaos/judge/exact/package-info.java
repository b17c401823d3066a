/**
 * Internal: the outcomes of replays, and the guarantees that follow from them.
 *
 * <p>These types belong to {@link io.tidemark.chaos.replay}. They keep this package because released signatures reach them, so add no type here.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.judge.exact;

import org.jspecify.annotations.NullMarked;
