/**
 * Declares a schema registry. The registry itself is in the module {@code tidemark-schema-registry}.
 *
 * <p>These types have no state, and any thread may use them.
 */
@NullMarked
package io.tidemark.schemas;

import org.jspecify.annotations.NullMarked;
