/**
 * The real implementations of {@link io.tidemark.broker.time.Loop} and {@link io.tidemark.broker.transport.Network},
 * on Netty's NIO transport, and a client that sends requests to other nodes over any network.
 *
 * <p>Facts: each node has one event loop with one thread, created by {@link io.tidemark.broker.network.NettyHost}. The
 * code uses only the API that Netty 4.1 and 4.2 share, changes no JVM-wide setting and starts none of Netty's JVM-wide
 * threads. The length of a frame is checked before memory is allocated for it. Records in a file are sent by
 * {@code sendfile}.
 *
 * <p>Thread rule: everything runs on the loop's thread, except the methods of
 * {@link io.tidemark.broker.transport.NodeHost} and {@link io.tidemark.broker.time.Loop} that any thread may call.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.network;

import org.jspecify.annotations.NullMarked;
