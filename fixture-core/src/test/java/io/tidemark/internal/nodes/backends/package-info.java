/** Tests of the backends, and of the commands and events that every backend supports. */
@NullMarked
package io.tidemark.internal.nodes.backends;

import org.jspecify.annotations.NullMarked;
