/**
 * Tests whether an application that is killed and started again leaves the same result as without a kill.
 *
 * <ul>
 *   <li>{@link io.tidemark.chaos.exactlyonce.ExactlyOnce} sends numbered records, kills and disturbs the application at
 *       each of its steps, and checks that each record is processed exactly once. Some records are written in transactions
 *       that are aborted; they must not be processed.
 *   <li>{@link io.tidemark.chaos.exactlyonce.KillTest} repeats any test and kills the application at another request each
 *       time. {@code @KillEverywhere} does this for a test method.
 * </ul>
 *
 * <p>Both reach the cluster through gateways, which cut the connections of an instance
 * at one of its requests, so that nothing which it does while it closes reaches a broker.
 *
 * <p>{@link io.tidemark.chaos.exactlyonce.ExactlyOnceVerdict} is computed at the end from the output,
 * the logs of all brokers and the group's offset commits. It holds only if a kill interrupted work in progress.
 *
 * <p>A run is used by one thread. A verdict is immutable.
 */
@NullMarked
package io.tidemark.chaos.exactlyonce;

import org.jspecify.annotations.NullMarked;
