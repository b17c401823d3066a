/**
 * Internal: what all HTTP servers of Tidemark share. Immutable; safe from any thread.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.support.http;

import org.jspecify.annotations.NullMarked;
