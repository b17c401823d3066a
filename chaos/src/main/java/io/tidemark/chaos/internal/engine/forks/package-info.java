/** Internal: the run of a build tool that a JVM belongs to, and the lock on the folder that its forks share. Thread-safe. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.engine.forks;

import org.jspecify.annotations.NullMarked;
