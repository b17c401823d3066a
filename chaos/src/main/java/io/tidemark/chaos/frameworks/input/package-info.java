/** Internal: what a framework gives a verdict, so that it can write its input as the application would. */
@NullMarked
package io.tidemark.chaos.frameworks.input;

import org.jspecify.annotations.NullMarked;
