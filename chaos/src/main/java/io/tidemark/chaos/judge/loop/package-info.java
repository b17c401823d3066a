/**
 * Internal: the loop that runs an application once for each fault. The package is pure: it reaches the application only through
 * interfaces, and the time only through a clock that it is given. So generated applications run it in virtual time.
 *
 * <p>{@link io.tidemark.chaos.judge.loop.TrialLoop} leads three kinds of runs: the {@link io.tidemark.chaos.judge.loop.Replays} of
 * a test's input, the trials of numbered input, and the runs of a test that is repeated for each fault. Each wait for the application
 * is a {@link io.tidemark.chaos.judge.loop.Course}, which alone decides that it has finished.
 *
 * <p>A replay that would give a place a worse guarantee than its kind of fault has so far waits long, because late writes may mend it. Any
 * other ends when the application has committed its input and is quiet. A write that comes later than that, and later than in any
 * undisturbed run, is not seen unless a clean stop brings it out.
 *
 * <p>Used by one thread.
 */
@NullMarked
package io.tidemark.chaos.judge.loop;

import org.jspecify.annotations.NullMarked;
