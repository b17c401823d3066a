/** Internal: starts the schema registry that a test class declares. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.registry.internal;

import org.jspecify.annotations.NullMarked;
