/**
 * Runs the nodes of a cluster in containers, with Testcontainers. {@link io.tidemark.containers.ContainerBackend} is
 * the backend for {@code Cluster} and {@code @KafkaCluster}. {@link io.tidemark.containers.TidemarkContainerCluster} is
 * for tests that start their containers themselves.
 *
 * <p>A node has the same address on the machine of the test as on every other backend, because its ports are published
 * or relayed there. Nodes reach one another at these addresses as well: {@link io.tidemark.containers.NodeRoutes} tells each of
 * them which containers these are. All types are thread-safe unless they say otherwise.
 */
@NullMarked
package io.tidemark.containers;

import org.jspecify.annotations.NullMarked;
