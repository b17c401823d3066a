/**
 * Schemas, their versions and compatibility levels, and the errors of the registry.
 *
 * <p>All types are immutable, and any thread may use them.
 */
@NullMarked
package io.tidemark.registry.schema;

import org.jspecify.annotations.NullMarked;
