/**
 * Simulated clients: producers, consumers and administrators that speak the protocol over simulated links. They report
 * what they receive to {@link io.tidemark.broker.simulation.oracle.ClusterOracle}. A
 * {@link io.tidemark.broker.simulation.client.Stage} is a cluster with clients that a script drives.
 *
 * <p>Thread rule: the thread of the run calls everything.
 */
@NullMarked
package io.tidemark.broker.simulation.client;

import org.jspecify.annotations.NullMarked;
