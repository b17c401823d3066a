/**
 * Internal: connects a real application to a run, and makes its report. A {@link io.tidemark.chaos.judge.drive.Session} has the instances
 * and their gateways. {@link io.tidemark.chaos.judge.drive.VerdictRun} gives them numbered input, whose
 * {@linkplain io.tidemark.chaos.judge.trials trials} are pure code. {@link io.tidemark.chaos.judge.drive.KillSequence} repeats a test for each
 * fault, and {@link io.tidemark.chaos.judge.exact.SameRecords} compares its topics. Used by the test's thread, unless a class says otherwise.
 */
@NullMarked
package io.tidemark.chaos.judge.drive;

import org.jspecify.annotations.NullMarked;
