/**
 * Deterministic simulation tests of whole clusters: real nodes on simulated doors, in one thread and in virtual time.
 *
 * <p>{@link io.tidemark.broker.simulation.ClusterSimulation} is one run. Its {@code SimulationOptions} are drawn from a
 * seed. Clients work while {@code FaultInjector} injects faults; then all faults are healed, and the cluster has to
 * recover in time. The same seed gives the same run, event for event, in every JVM. A
 * {@link io.tidemark.broker.simulation.Scenario} is a run that follows a script instead.
 *
 * <p>Each package uses only those before it in this list:
 * <ol>
 *   <li>{@code world}: the event queue, and machines with simulated clocks, disks and links
 *   <li>{@code oracle}: the checks of the invariants after every event and at the end
 *   <li>{@code client}: producers, consumers and administrators
 *   <li>{@code transaction}: the clients and the checks of transactions, which a quarter of the seeds have
 *   <li>{@code group}: the members and the checks of groups, which a ninth of the seeds have
 *   <li>this package
 *   <li>{@code mutation}: tests of the simulation itself
 * </ol>
 *
 * <p>A violation names its invariant, as in {@code [INV-4]}. An incarnation of a node is one run of its process, from a
 * start to the next stop or crash.
 *
 * <p>Thread rule: each run uses one thread and starts no other. Several runs may execute in parallel.
 */
@NullMarked
package io.tidemark.broker.simulation;

import org.jspecify.annotations.NullMarked;
