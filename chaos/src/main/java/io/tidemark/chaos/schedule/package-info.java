/**
 * Injects faults according to a schedule, which is written by hand or generated from a seed.
 *
 * <p>A {@link io.tidemark.chaos.schedule.Schedule} is immutable. Its text contains all of it, so that it can be
 * printed, pasted into a test and played again. It is played in the caller's thread, one entry after the other; a late
 * entry is delayed, never skipped. At the end all faults are healed, and the cluster has to recover in time. A
 * generated schedule contains only faults that a cluster of three must survive, unless the test allows more: see
 * {@link io.tidemark.chaos.schedule.FaultSeverity}. Builders are not thread-safe.
 *
 * <p>{@link io.tidemark.chaos.schedule.BackgroundFaults} plays a schedule in another thread, until a test or class
 * ends.
 *
 * <h2>Survivable faults</h2>
 *
 * <p>A {@code Schedule} is a list of faults with times. Its text can be parsed back to an equal schedule.
 * {@code SurvivableFaults} defines which faults a cluster of three brokers with {@code min.insync.replicas=2} must
 * survive. A random schedule contains only those, unless the test allows more.
 */
@NullMarked
package io.tidemark.chaos.schedule;

import org.jspecify.annotations.NullMarked;
