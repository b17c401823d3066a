/** Tests of the check that all applications have finished. */
@NullMarked
package io.tidemark.internal.observe.quiet;

import org.jspecify.annotations.NullMarked;
