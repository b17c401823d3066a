/**
 * Internal: parses and compares schemas, and decodes data. Only the classes of a format use its optional libraries.
 *
 * <p>A parsed schema is immutable. A comparison belongs to the thread that creates it.
 */
@NullMarked
package io.tidemark.registry.format;

import org.jspecify.annotations.NullMarked;
