/**
 * Internal: learns the steps of an application from the requests that pass its gateways, and acts when it comes to one.
 * {@link io.tidemark.chaos.internal.engine.traffic.Traffic} runs on the loop of the gateways, and any thread may ask it.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.engine.traffic;

import org.jspecify.annotations.NullMarked;
