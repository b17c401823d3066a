/** Internal: parts of the clients that the fixture creates. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.clients;

import org.jspecify.annotations.NullMarked;
