/**
 * Handlers of the APIs of controllers and of the metadata quorum, and the forwarding of a client's admin requests from
 * a broker to the active controller.
 *
 * <p>A command is answered after its records are committed. Thread rule: everything runs on the node's loop.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.api.quorum;

import org.jspecify.annotations.NullMarked;
