/**
 * Internal: records what a test sends, and replays it under each fault. ARCHITECTURE.md follows one record through a replay.
 *
 * <ol>
 *   <li>While the test runs, {@link io.tidemark.chaos.internal.replay.OriginalRun} saves the stores before each write that may begin input.
 *   <li>Afterwards the test's own application is paused, and the cluster is recorded.
 *   <li>Each replay opens a copy of the cluster at the instant before the input, restores the stores, and starts new instances
 *       behind gateways. So the test's cluster gets no record and no fault.
 *   <li>A broker cannot tell the test from an application whose producer it uses. So the first replay finds the input: the
 *       records that the application reads, and does not write itself.
 *   <li>At the end the stores get the state in which the test has left them, and its application goes on.
 * </ol>
 *
 * <p>Used by the test's thread, unless a class says otherwise.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.replay;

import org.jspecify.annotations.NullMarked;
