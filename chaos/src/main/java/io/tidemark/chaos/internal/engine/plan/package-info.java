/** Internal: chooses the trials, each of which is one fault at one step. It needs no cluster. Used by one thread. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.engine.plan;

import org.jspecify.annotations.NullMarked;
