/**
 * Internal: kills and disturbs an application at each step of its work. A strike is one kill or disturbance at one step.
 *
 * <p>{@link io.tidemark.chaos.strike.Traffic} learns the steps from the requests that pass the gateways.
 * {@link io.tidemark.chaos.strike.Plan} chooses the strikes, and {@link io.tidemark.chaos.strike.Striker} carries them
 * out. Nothing here decides whether the application is right.
 *
 * <p>Traffic and its triggers are shared with the loop of the gateways. All else is used by the test's thread.
 */
@NullMarked
package io.tidemark.chaos.strike;

import org.jspecify.annotations.NullMarked;
