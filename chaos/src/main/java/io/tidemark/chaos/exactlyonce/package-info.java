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
 *
 * <h2>Implementation</h2>
 *
 * <p>{@code ExactlyOnce} sends numbered input to an application, and {@code ExactlyOnceChecker} compares the output
 * with what the application promises. Only the output convicts, because an application may keep its progress anywhere.
 * Before a record counts as lost, the logs of all brokers are searched for it.
 *
 * <ul>
 *   <li>Each start of an application instance has its own {@code Gateway}: a proxy with one port for each broker and
 *       each other service, which replaces the brokers' addresses in responses. With TLS, it decrypts and encrypts
 *       Kafka's requests, and it forwards logins, so brokers see the users of the application.
 *   <li>An {@code Interceptor} sees each request and its answer ({@code Exchange}), and may cut, hold or refuse it.
 *       {@code gateway.sql} finds the statements in the bytes of H2 and PostgreSQL.
 *   <li>To kill an instance, the gateway cuts all its connections. Later requests of its clients fail at once, so that
 *       {@code close()} returns. Its group membership and its open transaction are ended as if they had timed out.
 *   <li>{@code chaos.strike} learns the steps of an application from its requests, and plans kills and disturbances for
 *       each step, whatever the seed. Each has a round with a few records ({@code Rounds}), so a finding has one cause.
 *   <li>{@code KillTest} and {@code @KillEverywhere} use the same gateways. A first run of the test records the
 *       requests, and {@code chaos.kills} chooses those at which the other runs kill. {@code ExpectedResult} compares
 *       their end with that of the first run.
 *   <li>The verdict is tested with correct and wrong applications: {@code RightPipelinesIT}, {@code WrongPipelinesIT}
 *       and the module {@code chaos/gallery}.
 * </ul>
 */
@NullMarked
package io.tidemark.chaos.exactlyonce;

import org.jspecify.annotations.NullMarked;
