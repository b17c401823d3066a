/**
 * Internal: the one way in which the fixture waits, {@link io.tidemark.internal.support.waiting.Wait}. A wait ends when a node has halted or
 * its thread is interrupted, and its timeout does not count the time for which a breakpoint has frozen the JVM.
 *
 * <p>Awaitility does not fit here: its timeouts count all time, and its defaults are static, so that those of a user's tests
 * would apply to the fixture.
 *
 * <p>Conditions are checked in the calling thread.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.support.waiting;

import org.jspecify.annotations.NullMarked;
