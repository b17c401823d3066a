/**
 * Forwards the requests to a node that is not Tidemark's own, so that faults apply to them. {@link
 * io.tidemark.internal.nodes.backends.proxy.NodeProxy} listens at the addresses that the node advertises to clients and other nodes.
 *
 * <p>Facts: the faults are those of Tidemark's own nodes. The proxy passes whole requests and responses on, as they are,
 * and each connection to it has one connection to the node. A connection has one request at a time, as in Apache Kafka.
 *
 * <p>Thread rule: each proxy has one event loop, on which everything runs that has to do with connections.
 *
 * <h2>Faults on Apache Kafka</h2>
 *
 * <p>A {@code NodeProxy} listens at the addresses of each such node, and forwards whole requests to it. It uses
 * {@code InterceptingHost} and {@code LinkFaults}, so faults on requests and links are the same as for Tidemark's own
 * nodes. A link between two nodes is recognized by the client id of its first request ({@code KafkaClientIds}), and is
 * held at the node that accepts it. The proxy is always there, because a test can declare a fault at any time. It costs
 * a thread for each node, and one more hop.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.nodes.backends.proxy;

import org.jspecify.annotations.NullMarked;
