/**
 * Internal: decides how long a verdict waits for missing output, and when it restarts the application. {@link
 * io.tidemark.chaos.judge.recover.Recovery} is the state machine of one wait. The package is pure: it reads no clock and
 * touches no cluster, so models can run it in virtual time.
 *
 * <p>A restart makes Kafka deliver the uncommitted records again, also those that the application has dropped. So a live
 * instance is restarted early only on evidence that this hides no loss. Otherwise the wait lasts for the patience of the test,
 * and a restart after that leaves the trial open. The times in {@link io.tidemark.chaos.judge.recover.Timeouts} decide only
 * when evidence is collected; none of them is evidence.
 *
 * <p>Used by one thread.
 */
@NullMarked
package io.tidemark.chaos.judge.recover;

import org.jspecify.annotations.NullMarked;
