/** Internal: what an application has written to one topic, table or service. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.engine.effects;

import org.jspecify.annotations.NullMarked;
