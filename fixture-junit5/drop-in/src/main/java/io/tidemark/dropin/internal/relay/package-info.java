/**
 * Internal: lets containers reach ports on the loopback interface of the test's machine. A small container has the names and
 * ports in their network, and passes all connections through its standard input and output. So no port is published, the place
 * of the engine does not matter, and the container ends with the JVM of the test, also if that is killed.
 *
 * <p>All types are thread-safe. Each connection has two threads at each end.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.dropin.internal.relay;

import org.jspecify.annotations.NullMarked;
