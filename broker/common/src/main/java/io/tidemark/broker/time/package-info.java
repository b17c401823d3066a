/**
 * Two of the four doors: {@link io.tidemark.broker.time.Clock} tells the time, and {@link io.tidemark.broker.time.Loop}
 * runs code on a node's single thread, or outside it if the code may block for long. Nothing else in the broker asks
 * the system for the time, starts a thread or sleeps.
 *
 * <p>Thread rule: a {@code Clock} may be read from any thread; a {@code Loop} says at each method who may call it.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.time;

import org.jspecify.annotations.NullMarked;
