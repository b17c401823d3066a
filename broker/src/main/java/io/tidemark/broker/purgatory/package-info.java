/**
 * Delayed operations. {@link io.tidemark.broker.purgatory.Purgatory} keeps each
 * {@link io.tidemark.broker.purgatory.DelayedOperation} under the keys whose events may complete it, and with a
 * timeout.
 *
 * <p>Facts: an operation completes exactly once, by an event or by its timeout, and is then removed from every list
 * and timer. An event checks only the operations under its key. Thread rule: everything runs on the node's loop.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.purgatory;

import org.jspecify.annotations.NullMarked;
