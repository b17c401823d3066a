/**
 * Internal: the names of settings and of the fixture's clients, and messages about misspelled names and missing libraries.
 *
 * <p>All types are immutable.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.support.names;

import org.jspecify.annotations.NullMarked;
