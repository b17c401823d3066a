/**
 * Internal: the application, the recording and the result of a replayed test.
 *
 * <p>These types belong to {@link io.tidemark.chaos.replay}. They keep this package because released signatures reach them, so add no type here.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.judge.replay;

import org.jspecify.annotations.NullMarked;
