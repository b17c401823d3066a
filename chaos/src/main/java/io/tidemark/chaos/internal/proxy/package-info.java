/**
 * Internal: stands between an application under test and the cluster, to record its requests and to kill it at one of
 * them.
 *
 * <p>Each start of an instance gets its own {@link io.tidemark.chaos.internal.proxy.Gateway}, a proxy with one port for each
 * broker. An {@link io.tidemark.chaos.internal.proxy.Interceptor} chooses the request at which a gateway is cut. From then on,
 * the clients of the instance get errors that they do not retry, so that nothing which the instance does while it closes
 * reaches a broker.
 *
 * <p>A gateway also has a port for each other service that the instance asks for, such as its database. A cut resets these
 * connections.
 *
 * <p>The gateways of one run have their own event loop. {@link io.tidemark.chaos.internal.proxy.Gateways} is called by the
 * test's thread.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.proxy;

import org.jspecify.annotations.NullMarked;
