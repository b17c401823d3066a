/**
 * Loopback ports at which the fixture listens in place of a node. {@link io.tidemark.internal.nodes.ports.PortRelay} passes connections on, and
 * {@link io.tidemark.internal.nodes.ports.SilentPort} lets them time out.
 *
 * <p>Thread rule: each port has threads of its own, which have ended when it is closed. All public types are thread-safe.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.nodes.ports;

import org.jspecify.annotations.NullMarked;
