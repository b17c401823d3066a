/** Internal: what a test runner says about a test that is to be replayed. Immutable. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.replay.request;

import org.jspecify.annotations.NullMarked;
