/** Internal: an instance of an application, what its starts share, and the kinds of its requests to services. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.engine.run;

import org.jspecify.annotations.NullMarked;
