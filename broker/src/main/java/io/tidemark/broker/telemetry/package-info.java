/**
 * The telemetry of clients (KIP-714). Subscriptions are configs in the metadata and say which metrics a client pushes to
 * a broker, and how often. {@link io.tidemark.broker.telemetry.ClientTelemetry} finds the subscriptions of a client and
 * decides whether a push is accepted.
 *
 * <p>Facts: a client may push to any broker, so all brokers compute the same subscription id. Pure: no I/O, threads,
 * locks, clock or randomness. Thread rule: one thread, except {@link io.tidemark.broker.telemetry.TelemetryReceiver}.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.telemetry;

import org.jspecify.annotations.NullMarked;
