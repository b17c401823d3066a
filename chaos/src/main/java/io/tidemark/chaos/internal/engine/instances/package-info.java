/** Internal: starts, stops, kills and supervises the instances of an application. Each class names its thread. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.engine.instances;

import org.jspecify.annotations.NullMarked;
