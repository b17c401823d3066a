/**
 * Internal: reads the fields of a record, and recognizes times and the usual names among them. The readers leave nothing out by its name;
 * their callers do. Thread-safe.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.content.fields;

import org.jspecify.annotations.NullMarked;
