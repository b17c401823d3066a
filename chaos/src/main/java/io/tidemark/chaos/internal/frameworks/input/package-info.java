/** Internal: what a framework gives a verdict, so that it can write its input as the application would. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.frameworks.input;

import org.jspecify.annotations.NullMarked;
