/**
 * Internal: the HTTP server of the registry, its two REST APIs, and the faults of its requests.
 *
 * <p>Each request runs in a thread of the server's pool. All classes are thread-safe.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.registry.internal.http;

import org.jspecify.annotations.NullMarked;
