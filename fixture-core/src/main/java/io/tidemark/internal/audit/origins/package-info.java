/** Internal: names the listener or producer of a finding, and tells the clients of a test from those of its application. Thread-safe. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.audit.origins;

import org.jspecify.annotations.NullMarked;
