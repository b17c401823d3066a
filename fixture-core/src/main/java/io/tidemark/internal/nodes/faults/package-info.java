/** Internal: the events of faults on requests, and their sentences. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.nodes.faults;

import org.jspecify.annotations.NullMarked;
