/**
 * The network door. {@link io.tidemark.broker.transport.Network} sends and receives whole frames (without their four
 * length bytes) and does not look at their contents. {@link io.tidemark.broker.transport.Peer} sends requests to
 * another node over a link and receives the responses.
 *
 * <p>Thread rule: all callbacks come on the owning node's loop, and all calls are made there.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.transport;

import org.jspecify.annotations.NullMarked;
