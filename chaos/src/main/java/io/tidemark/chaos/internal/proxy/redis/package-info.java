/**
 * Internal: reads the keys of a Redis server as tables, on a connection of its own. A reader blocks, and is used by one thread at a
 * time.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.proxy.redis;

import org.jspecify.annotations.NullMarked;
