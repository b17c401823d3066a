/** Internal: provides the backends in containers to the setting {@code tidemark.backend}. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.containers.internal;

import org.jspecify.annotations.NullMarked;
