/**
 * Internal: records the history of a verdict without a description. The {@link io.tidemark.chaos.internal.numbered.recording.Recorder} sends the
 * baseline, ends each trial with a snapshot, and adds the experiments that tell the effect of a fault from chance. It concludes
 * nothing: it asks the checker what to try next. It reaches the application and the clock only through a
 * {@link io.tidemark.chaos.internal.numbered.recording.Subject} and its {@link io.tidemark.chaos.internal.numbered.recording.ApplicationUnderTest}, so it also runs models in virtual time. Used by one thread.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.numbered.recording;

import org.jspecify.annotations.NullMarked;
