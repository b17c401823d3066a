/**
 * Internal: what all HTTP servers of Tidemark share. Each is a {@link io.tidemark.internal.support.http.GuardedServer} with
 * routes of its own, so none answers a foreign web page. Safe from any thread.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.support.http;

import org.jspecify.annotations.NullMarked;
