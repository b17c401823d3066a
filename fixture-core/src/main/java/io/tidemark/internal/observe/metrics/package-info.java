/**
 * Internal: the metrics of a cluster under the names that Prometheus has for them. {@link
 * io.tidemark.internal.observe.metrics.MetricReader} reads them from the nodes and computes the lag of consumer groups.
 *
 * <p>Nothing runs until metrics are read or an endpoint is asked for. Thread-safe.
 *
 * <h2>Where metrics come from</h2>
 *
 * <p>Metrics are counted where the events happen ({@code broker.metrics}), and gauges are computed when a test reads
 * them. The command {@code ReadMetrics} returns them under the names of Kafka's JMX beans, from which
 * {@code ExporterRules} derives those of Prometheus. An endpoint opens no port until a test asks for it. From Apache
 * Kafka, the same metrics are read by JMX, so one script ({@code AnyMetrics}) tests on both that each of them changes.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.observe.metrics;

import org.jspecify.annotations.NullMarked;
