/**
 * Internal: repeats a test for each fault, for {@code KillTest} and {@code KillEverywhere}. {@link io.tidemark.chaos.internal.killtests.KillSequence}
 * chooses the runs. The body of the test sends the input, which may differ from run to run, so
 * {@link io.tidemark.chaos.internal.killtests.SameRecords} compares counts. An assertion can pass before the restarted application
 * repeats a record, so {@code PassedClaims} checks it again after a {@code RestWait}. Used by the test's thread, unless a class says otherwise.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.killtests;

import org.jspecify.annotations.NullMarked;
