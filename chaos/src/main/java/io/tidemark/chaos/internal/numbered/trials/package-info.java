/**
 * Internal: numbered input as a workload of the {@link io.tidemark.chaos.internal.engine.TrialLoop}. It chooses the next trial, decides when
 * the application is restarted, and gives each finding its cause. Each output has an {@link io.tidemark.chaos.internal.numbered.trials.OutputCheck}:
 * one that compares twins, or one that follows the test's description.
 *
 * <p>The package is pure. It reaches the outside through an {@link io.tidemark.chaos.internal.numbered.recording.ApplicationUnderTest} and an
 * {@link io.tidemark.chaos.internal.numbered.trials.Injector}, so generated applications run it in virtual time. Used by one thread.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.numbered.trials;

import org.jspecify.annotations.NullMarked;
