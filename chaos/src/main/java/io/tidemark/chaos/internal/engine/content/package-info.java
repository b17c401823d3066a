/**
 * Internal: reads the content of records and of the objects of a test as fields, and recognizes dead letters. It needs no cluster.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.engine.content;

import org.jspecify.annotations.NullMarked;
