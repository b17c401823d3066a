/**
 * Workers of Apache Kafka Connect beside a cluster, each in a process of its own.
 *
 * <p>{@link io.tidemark.connect.Connect} and {@link io.tidemark.connect.KafkaConnect} declare workers, and
 * {@link io.tidemark.connect.ConnectHandle} controls them through their REST API. No class here uses a class of Kafka.
 *
 * <p>Thread rule: handles are thread-safe, and their methods block the caller. Settings and snapshots are immutable.
 *
 * <h2>Implementation</h2>
 *
 * <p>A worker is Apache Kafka's own program in a process, so it can be killed and paused, and its libraries do not meet
 * those of the test. The fixture uses only its REST API and its log.
 *
 * <ul>
 *   <li>{@code WorkerSetup} has what a group of workers keeps across restarts: config, internal topics and folder.
 *       {@code WorkerProcess} is one start of a worker. Its port, and so its id, is new each time, which shows whether
 *       a status is from a dead process.
 *   <li>Each start has a {@code Gateway}, which cuts the worker from the brokers and ends its sessions after a kill. No
 *       fault of a worker needs a capability of the backend.
 *   <li>A start takes seconds. {@code PluginManifests} saves the scan for plugins, and {@code ClassArchive} part of the
 *       class loading.
 *   <li>A gateway cannot see what a source connector has read, so its kills come at its writes.
 *       {@code SourcePipelinesIT} tests that verdict.
 * </ul>
 */
@NullMarked
package io.tidemark.connect;

import org.jspecify.annotations.NullMarked;
