/**
 * A schema registry beside a cluster. Begin with {@link io.tidemark.registry.SchemaRegistry}.
 *
 * <p>Any thread may use the registry, its handles and its faults. An assertion belongs to one thread.
 */
@NullMarked
package io.tidemark.registry;

import org.jspecify.annotations.NullMarked;
