/**
 * Tests whether an application that is killed and started again leaves the same result as without a kill.
 *
 * <ul>
 *   <li>{@link io.tidemark.chaos.exactlyonce.ExactlyOnce} sends records, kills and disturbs the application at each of
 *       its steps, and checks that each record is processed exactly once.
 *   <li>{@link io.tidemark.chaos.exactlyonce.KillTest} repeats any test and kills the application at another request
 *       each time. {@code @KillEverywhere} does this for a test method.
 * </ul>
 *
 * <p>In both, the application reaches the cluster through a proxy. To kill an instance, the proxy cuts its connections
 * at one of its requests, so that nothing which it does while it closes reaches a broker.
 *
 * <p>{@link io.tidemark.chaos.exactlyonce.ExactlyOnceVerdict} is computed at the end from the output,
 * the logs of all brokers and the group's offset commits. It holds only if faults were injected into the writes of
 * the output.
 *
 * <p>A run is used by one thread. A verdict is immutable.
 *
 * <h2>Implementation</h2>
 *
 * <p>This package has only the API. The builder creates a {@code Description} of the test, and {@code VerdictRun} runs
 * it and returns a {@code Report}. Verdicts, texts and pages show that report. A finding is based only on the output,
 * because an application may keep its progress anywhere.
 *
 * <ul>
 *   <li>Each start of an application instance has its own {@code Gateway}: a proxy with one port for each broker and
 *       each other service, which replaces the brokers' addresses in responses. With TLS, it decrypts and encrypts
 *       Kafka's requests, and it forwards logins, so brokers see the users of the application.
 *   <li>An {@code Interceptor} sees each request and its answer ({@code Exchange}), and may cut, hold or refuse it.
 *       One class for each protocol names the requests to a service, and answers them with errors.
 *   <li>To kill an instance, the gateway cuts all its connections. Later requests of its clients fail at once, so that
 *       {@code close()} returns. Its group membership ends as if it had timed out; see also {@code OpenTransactions}.
 *   <li>The package {@code chaos.internal.engine} runs the application, learns its steps, injects a fault at each step,
 *       and reports. {@code chaos.internal.numbered} generates the input and checks the output. Each trial has a few
 *       records of its own, so a finding has one cause.
 *   <li>{@code KillTest} and {@code @KillEverywhere} use the same engine. A first run of the test records the requests,
 *       and each other run is one trial.
 *   <li>The verdict is tested with correct and wrong applications: {@code RightPipelinesIT}, {@code WrongPipelinesIT}
 *       and the module {@code chaos/gallery}.
 * </ul>
 */
@NullMarked
package io.tidemark.chaos.exactlyonce;

import org.jspecify.annotations.NullMarked;
