/**
 * Records what applications send and poll, and checks the history for anomalies, in the terms of Jepsen's workload for
 * Kafka.
 *
 * <p>{@link io.tidemark.chaos.history.HistoryRecorder} records the calls of producers and consumers as a
 * {@link io.tidemark.chaos.history.History}. {@link io.tidemark.chaos.history.HistoryChecker} is a pure function from a
 * history to a {@link io.tidemark.chaos.history.HistoryVerdict}.
 *
 * <p>Every value must be sent only once, because it identifies its write. A write whose outcome the client does not
 * know is indeterminate and never an anomaly. Events are numbered in one order across all threads: a send at its call,
 * a poll at its return. The recorder is thread-safe; everything else is immutable.
 *
 * <h2>Implementation</h2>
 *
 * <p>{@code HistoryChecker} is a pure function over the recorded history of producers and consumers. It reports the
 * anomalies, and which of them Kafka's protocol allows.
 */
@NullMarked
package io.tidemark.chaos.history;

import org.jspecify.annotations.NullMarked;
