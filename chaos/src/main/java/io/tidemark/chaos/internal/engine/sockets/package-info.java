/**
 * Internal: records the writes of this JVM to sockets, and tells whether some of them follow the input of an application. Each class names
 * its thread, or has no mutable state.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.engine.sockets;

import org.jspecify.annotations.NullMarked;
