/**
 * Internal: what all HTTP servers of Tidemark share. Immutable; safe from any thread.
 */
@NullMarked
package io.tidemark.http;

import org.jspecify.annotations.NullMarked;
