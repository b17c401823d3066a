/**
 * Regular expressions from clients, configs and users, with bounds on their memory, stack and time. Compiled patterns
 * are immutable and safe from any thread.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.pattern;

import org.jspecify.annotations.NullMarked;
