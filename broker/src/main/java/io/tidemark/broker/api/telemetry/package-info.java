/**
 * The APIs with which clients push their metrics to a broker (KIP-714): {@link
 * io.tidemark.broker.api.telemetry.GetTelemetrySubscriptionsHandler} tells a client what to push, and {@link
 * io.tidemark.broker.api.telemetry.PushTelemetryHandler} receives it. Apache Kafka serves these APIs only if it has a
 * plugin that receives the metrics. Thread rule: everything runs on the node's loop.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.api.telemetry;

import org.jspecify.annotations.NullMarked;
