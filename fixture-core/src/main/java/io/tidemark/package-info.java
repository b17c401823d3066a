/**
 * A Kafka cluster for tests. {@link io.tidemark.Cluster} starts and closes it, {@link io.tidemark.ClusterNode} is one
 * of its nodes, and {@link io.tidemark.PartitionHandle} gives access to the state and the records of a partition.
 *
 * <p>Use {@code Cluster} to look, {@code io.tidemark.chaos.Chaos} to inject faults, and
 * {@code io.tidemark.assertions.TidemarkAssertions.assertThat} to check.
 *
 * <p>{@code start()} returns when every broker is registered, unfenced and caught up with the metadata, and every
 * declared topic has its leaders and its full ISR. {@code close()} leaves no thread, port, file descriptor, mapped file
 * or folder behind. A port is bound once and stays reserved while its node is killed and restarted. There is no static
 * mutable state, so several clusters can run in one JVM. Only {@link io.tidemark.clients} needs kafka-clients. Handles
 * are thread-safe; builders are not.
 */
@NullMarked
package io.tidemark;

import org.jspecify.annotations.NullMarked;
