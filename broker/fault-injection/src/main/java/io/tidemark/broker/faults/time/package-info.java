/**
 * Clocks and loops for nodes under test. {@link io.tidemark.broker.faults.time.VirtualTime} only moves when a test
 * moves it, and runs the tasks of its loops in the thread of the test. The other classes belong to nodes in real time:
 * {@link io.tidemark.broker.faults.time.SkewedClock} is a wrong wall clock, and {@link
 * io.tidemark.broker.faults.time.NodeStalls} measures how long the loops of nodes stood still.
 *
 * <p>Thread rule: {@code VirtualTime} on the thread of the test only; the others on any thread.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.faults.time;

import org.jspecify.annotations.NullMarked;
