/** Tests of the names that messages suggest. */
@NullMarked
package io.tidemark.internal.support.names;

import org.jspecify.annotations.NullMarked;
