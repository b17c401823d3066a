/** What a backend, which runs the nodes of a cluster, can do. */
@NullMarked
package io.tidemark.backend;

import org.jspecify.annotations.NullMarked;
