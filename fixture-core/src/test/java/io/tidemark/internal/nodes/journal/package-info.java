/** Tests of the cluster's journal. */
@NullMarked
package io.tidemark.internal.nodes.journal;

import org.jspecify.annotations.NullMarked;
