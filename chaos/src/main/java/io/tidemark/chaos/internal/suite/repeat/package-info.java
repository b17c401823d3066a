/**
 * Internal: a test as its runner offers it, and its repetitions. Used by the thread of the test.
 *
 * <p>A repetition has new clusters. It gets its task as settings of the run, and is never repeated itself.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.suite.repeat;

import org.jspecify.annotations.NullMarked;
