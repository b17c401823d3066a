/**
 * Internal: the saved states of all stores of an application.
 *
 * <p>These types belong to {@link io.tidemark.chaos.stores}. They keep this package because released signatures reach them, so add no type here.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.judge.restore;

import org.jspecify.annotations.NullMarked;
