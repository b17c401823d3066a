/** Internal: connects Spring's application contexts to clusters, and starts, routes and pauses the instances of an application. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.spring.internal;

import org.jspecify.annotations.NullMarked;
