/** Internal: reads the output of an application, and compares it with what the application promises. Used by one thread. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.numbered.described;

import org.jspecify.annotations.NullMarked;
