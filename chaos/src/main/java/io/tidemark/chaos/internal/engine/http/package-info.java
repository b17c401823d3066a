/**
 * Internal: decides which HTTP requests have had an effect. {@link io.tidemark.chaos.internal.engine.http.HttpRules} names the points in which a
 * replay and a verdict with numbered input differ, and {@link io.tidemark.chaos.internal.engine.http.RequestEffects} applies either set to the
 * requests of a run.
 *
 * <p>The package is pure. Each object is used by one thread.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.engine.http;

import org.jspecify.annotations.NullMarked;
