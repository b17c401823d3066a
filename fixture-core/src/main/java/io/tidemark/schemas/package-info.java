/**
 * Declares a schema registry. The registry itself is in the module {@code tidemark-schema-registry}.
 *
 * <p>Any thread may use these types.
 */
@NullMarked
package io.tidemark.schemas;

import org.jspecify.annotations.NullMarked;
