/** Internal: turns the records of a log into those that tests see. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.content.records;

import org.jspecify.annotations.NullMarked;
