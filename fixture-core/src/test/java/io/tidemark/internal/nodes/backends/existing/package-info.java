/** Tests that connect to clusters which already run. */
@NullMarked
package io.tidemark.internal.nodes.backends.existing;

import org.jspecify.annotations.NullMarked;
