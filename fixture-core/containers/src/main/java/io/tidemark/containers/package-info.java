/**
 * Runs the nodes of a cluster in containers, with Testcontainers. {@link io.tidemark.containers.ContainerBackend} is
 * the backend for {@code Cluster} and {@code @KafkaCluster}. {@link io.tidemark.containers.TidemarkContainerCluster} is
 * for tests that start their containers themselves.
 *
 * <p>A node has the same address on the machine of the test as on every other backend, because its ports are published
 * or relayed there. Nodes reach one another at these addresses as well: {@link io.tidemark.containers.NodeRoutes} tells each of
 * them which containers these are. All types are thread-safe unless they say otherwise.
 *
 * <h2>Implementation</h2>
 *
 * <p>{@code ContainerBackend} runs the same program in containers. It is in a module of its own, which
 * {@code BackendType} finds with {@code ServiceLoader}. A node in a container publishes its ports on the loopback
 * address of the test's machine, with the same numbers, so it has the same address as on other backends. The other
 * nodes know it by this address too, which leads nowhere in their own containers. {@code NodeRoutes} therefore sends
 * them the address of its container, with each start ({@code RouteLinks}). The jars are copied to a volume, which also
 * has the data if the engine does not see the folder of the cluster ({@code ClusterStorage}). If the engine is on
 * another host, relays on loopback lead to its ports ({@code PublishedPorts}).
 *
 * <p>With {@code APACHE_KAFKA_CONTAINERS}, the program in a container ({@code KafkaNodeProgram}) runs an
 * {@code ApacheKafkaBackend} with this one node. The proxy and Apache Kafka are thus in the same container. Its ports
 * are published as for Tidemark's own nodes, and no engine has to let a container reach the JVM of the test. The proxy
 * also forwards Kafka's connections to the other nodes ({@code OtherNodes}).
 */
@NullMarked
package io.tidemark.containers;

import org.jspecify.annotations.NullMarked;
