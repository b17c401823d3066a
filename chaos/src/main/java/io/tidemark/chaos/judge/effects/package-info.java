/**
 * Internal: what an application has written to one topic, table or service.
 *
 * <p>These types belong to {@link io.tidemark.chaos.engine}. They keep this package because released signatures reach them, so add no type here.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.judge.effects;

import org.jspecify.annotations.NullMarked;
