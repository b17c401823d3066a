/** Internal: the system's clock, and the interface through which pure code gets its time. Thread-safe. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.time;

import org.jspecify.annotations.NullMarked;
