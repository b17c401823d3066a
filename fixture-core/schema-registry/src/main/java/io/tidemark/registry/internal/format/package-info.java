/**
 * Internal: parses and compares schemas, and decodes data. Only the classes of a format use its optional libraries.
 *
 * <p>A parsed schema is immutable. A comparison belongs to the thread that creates it.
 *
 * <h2>Cost of the libraries</h2>
 *
 * <p>{@code AvroComparison} visits each pair of named types once and leaves the rest to Avro's library, whose own walk
 * is exponential. Wire gets placeholders for strings, because it loses escapes.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.registry.internal.format;

import org.jspecify.annotations.NullMarked;
