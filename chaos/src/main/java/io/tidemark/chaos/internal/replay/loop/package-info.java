/**
 * Internal: chooses the replays of one burst of input, and decides when each has ended. {@link io.tidemark.chaos.internal.replay.loop.ReplaySequence}
 * chooses them, and each is a {@link io.tidemark.chaos.internal.replay.loop.OneReplay}. The package is pure: it reaches the application only through a
 * {@link io.tidemark.chaos.internal.replay.loop.ReplayDriver}, and the time only through a clock that it is given. So generated applications run
 * it in virtual time.
 *
 * <p>Its evidence comes from the proxy, the brokers and the stores, and never from threads. A write that comes after a replay has its
 * expected outcome, and later than in any undisturbed run, is not seen unless a clean stop brings it out.
 *
 * <p>Used by one thread.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.replay.loop;

import org.jspecify.annotations.NullMarked;
