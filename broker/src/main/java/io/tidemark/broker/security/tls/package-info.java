/**
 * Configures TLS for listeners: keys and certificates, the requirements for clients, and the principals that client
 * certificates map to. {@link io.tidemark.broker.security.tls.TlsContext} has all of that for one listener. It uses the
 * JDK's TLS implementation.
 *
 * <p>Thread rule: a context is immutable after its creation, which reads files.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.security.tls;

import org.jspecify.annotations.NullMarked;
