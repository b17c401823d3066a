/**
 * Internal: compares what an application has written in runs with the same input from the same state. The package is pure.
 *
 * <ol>
 *   <li>{@link io.tidemark.chaos.internal.replay.comparison.Expectation} is made of the undisturbed runs. The ids and times that differ
 *       between them become variables. A place that differs in anything else gets no guarantee, but its other fields are compared.
 *   <li>A disturbed run must have the same rows, records and requests, with one value for each variable in all places, and with each time as far from the run.
 *   <li>{@link io.tidemark.chaos.internal.replay.comparison.Guarantees} gives each place the worst of its results.
 * </ol>
 *
 * <p>No name of a table or a field plays a part, except those of the headers for traces and exceptions. Immutable, or used by one thread.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.replay.comparison;

import org.jspecify.annotations.NullMarked;
