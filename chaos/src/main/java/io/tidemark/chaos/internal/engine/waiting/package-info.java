/**
 * Internal: decides how long a run waits for missing output, and when it restarts the application. {@link
 * io.tidemark.chaos.internal.engine.waiting.Recovery} is the state machine of one wait. The package is pure: it reads no clock and
 * touches no cluster, so models can run it in virtual time.
 *
 * <p>A restart makes Kafka deliver the uncommitted records again, also those that the application has dropped. So a live
 * instance is restarted early only on evidence that this hides no loss. Any other restart leaves the trial open, and a
 * run waits for the patience of the test before it.
 *
 * <p>Most times in {@link io.tidemark.chaos.internal.engine.waiting.Timeouts} decide only when evidence is collected. {@code RECENT} and
 * {@code RESPONSIVE} also let evidence expire, which can leave a result open but cannot make it a pass or a finding.
 *
 * <p>Used by one thread.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.engine.waiting;

import org.jspecify.annotations.NullMarked;
