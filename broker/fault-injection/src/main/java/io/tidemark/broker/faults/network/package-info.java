/**
 * Faults of links and requests. {@link io.tidemark.broker.faults.network.LinkFaults} holds back the traffic between
 * nodes. {@link io.tidemark.broker.faults.network.InterceptingHost} passes each request that a node receives, and each
 * response, through {@link io.tidemark.broker.faults.network.RequestFaults}. {@link
 * io.tidemark.broker.faults.network.WatchedHost} reports which clients connect.
 *
 * <p>Thread rule: the nodes call these classes on their own loops. Holds may be added and released from any thread.
 *
 * <h2>Cut links and intercepted requests</h2>
 *
 * <p>{@code LinkFaults} cuts links between nodes. It holds back the traffic of a cut link and delivers it in order when
 * the cut is healed, as TCP does over a network that loses every packet. The held traffic of a node that ends is lost.
 *
 * <p>{@code InterceptingHost} stands between a node's listeners and its request handlers, and passes every request and
 * response through {@code RequestFaults}. A link has one request in progress, so a delayed request or response only
 * keeps its own link from being read. Without declared faults, requests are not decoded a second time.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.faults.network;

import org.jspecify.annotations.NullMarked;
