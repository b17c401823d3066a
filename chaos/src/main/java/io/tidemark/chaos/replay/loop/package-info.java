/**
 * Internal: chooses the replays of one burst of input, and decides when each has ended. {@link io.tidemark.chaos.replay.loop.ReplaySequence}
 * chooses them, and each is a {@link io.tidemark.chaos.replay.loop.OneReplay}. The package is pure: it reaches the application only through a
 * {@link io.tidemark.chaos.replay.loop.ReplayDriver}, and the time only through a clock that it is given. So generated applications run
 * it in virtual time.
 *
 * <p>A replay that would give a place a worse guarantee than its kind of fault has so far waits long, because late writes may mend it. Any
 * other ends when the application has committed its input and is quiet. A write that comes later than that, and later than in any
 * undisturbed run, is not seen unless a clean stop brings it out.
 *
 * <p>Used by one thread.
 */
@NullMarked
package io.tidemark.chaos.replay.loop;

import org.jspecify.annotations.NullMarked;
