/** Internal: closes several things and keeps each failure; the causes of an error; the mistakes of a test. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.support.failures;

import org.jspecify.annotations.NullMarked;
