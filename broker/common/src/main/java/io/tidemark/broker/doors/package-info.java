/**
 * The doors of a node as one argument, for classes that need several of them. A class that needs only one, for example
 * the clock, takes that one.
 *
 * <p>Thread rule: each door states its own.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.doors;

import org.jspecify.annotations.NullMarked;
