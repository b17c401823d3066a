/**
 * Internal: reads all that an application has left in topics, databases and services. It never writes to them. Used by one
 * thread, unless a class says otherwise.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.numbered.readers;

import org.jspecify.annotations.NullMarked;
