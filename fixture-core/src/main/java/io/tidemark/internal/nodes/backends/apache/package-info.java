/**
 * Runs the nodes of a cluster with Apache Kafka itself, to repeat a test on the original. {@link
 * io.tidemark.internal.nodes.backends.apache.ApacheKafkaBackend} starts a process for each node.
 *
 * <p>Facts: Kafka's jars are in a folder that the build fills, never on the class path of the test. A node is inspected
 * from outside. Its metadata is read from its copy of the metadata log, and its replicas are described by its answers
 * to ordinary requests. Faults inside a node, for example on its disk, are refused.
 *
 * <p>Thread rule: requests block, so each runs on a thread of the backend. All public types are thread-safe.
 *
 * <h2>The state of a node</h2>
 *
 * <p>{@code ApacheKafkaBackend} runs Apache Kafka itself, to repeat a test on the original. A snapshot of such a node
 * is composed from outside: the metadata is read from the node's copy of the metadata log, as far as it agrees with
 * what the node tells its clients. Offsets come from its answers to ListOffsets and Fetch. Other requests are sent over
 * the network, and commands that need the inside of a node are refused.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.nodes.backends.apache;

import org.jspecify.annotations.NullMarked;
