/** Internal: the system's clock. Thread-safe. */
@NullMarked
package io.tidemark.chaos.time;

import org.jspecify.annotations.NullMarked;
