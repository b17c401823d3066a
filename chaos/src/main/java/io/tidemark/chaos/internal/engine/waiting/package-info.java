/**
 * Internal: decides how long a run waits for missing output, and when it restarts the application. {@link
 * io.tidemark.chaos.internal.engine.waiting.Recovery} is the state machine of one wait. The package is pure: it reads no clock and
 * touches no cluster, so models can run it in virtual time.
 *
 * <p>Nothing restarts a running instance in production, and a restart delivers again the records that the instance has dropped. So
 * output that only such a restart brings is an open question, and a run waits for the patience of the test before it.
 *
 * <p>Used by one thread.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.engine.waiting;

import org.jspecify.annotations.NullMarked;
