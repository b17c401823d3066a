/** The backends, which run the nodes of a cluster, and what each of them can do. */
@NullMarked
package io.tidemark.backend;

import org.jspecify.annotations.NullMarked;
