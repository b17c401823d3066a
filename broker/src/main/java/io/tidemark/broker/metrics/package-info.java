/**
 * The counters behind a node's metrics. The code that handles an event counts it: {@link
 * io.tidemark.broker.metrics.RequestMetrics} has the requests by API, {@link
 * io.tidemark.broker.metrics.ReplicaMetrics} the records and bytes by topic and the changes of ISRs.
 *
 * <p>Facts: counting an event allocates nothing, except for the first events of a kind. Names and attributes are those of
 * Apache Kafka's JMX beans. Gauges such as the number of under-replicated partitions have no counter, but are computed when
 * the metrics are read. Pure: no I/O, threads, locks, clock or randomness. For one thread.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.metrics;

import org.jspecify.annotations.NullMarked;
