/**
 * Internal: what replays, numbered verdicts and kill tests share. It starts the instances of an application behind the proxy, learns their
 * steps, injects a fault at one step, waits until the application has finished, and reports.
 *
 * <p>{@link io.tidemark.chaos.internal.engine.TrialLoop} leads each run. It is pure: it reaches the application only through interfaces, and each
 * wait is an {@link io.tidemark.chaos.internal.engine.waiting.ApplicationWait} with a clock that it is given. So generated applications run it in
 * virtual time. Used by one thread.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.engine;

import org.jspecify.annotations.NullMarked;
