/**
 * Provides Kafka clusters to JUnit tests. {@link io.tidemark.junit5.KafkaCluster} on a class starts one cluster for all
 * its tests; on a method or an instance field it starts one for each test.
 *
 * <p>Clusters and injected objects are closed at the end of the class or test that they belong to. A test uses the
 * cluster that is declared nearest to it: on the test, then on its class, then on the enclosing classes. Two clusters
 * at the same level need names. A {@link io.tidemark.junit5.ClusterOwner}, such as the Spring integration, may keep
 * clusters longer than one class.
 *
 * <p>There is no static state, so tests may run in parallel. JUnit 5.10 or newer is required.
 *
 * <h2>Implementation</h2>
 *
 * <p>Each JUnit class and each test has a {@code TestScope} in JUnit's store. It contains their clusters, their
 * clients, and what providers share in it, such as {@code Chaos}. At its end, the clients are closed first, then its
 * clusters. After that, {@code Chaos} heals clusters that continue to run.
 *
 * <ul>
 *   <li>Other modules offer parameters through {@code ParameterProvider}, so that a test loads only the classes of
 *       those that it uses.
 *   <li>{@code Declarations} finds all clusters that a class, a field, a method or a parameter declares. Several
 *       extensions on one test share its scope, and the first of them resolves the parameters for all.
 *   <li>{@code TestRunState} contains the state of the whole run: clusters that tests reuse, which cluster uses which
 *       system property, and class loaders for other versions of kafka-clients.
 * </ul>
 */
@NullMarked
package io.tidemark.junit5;

import org.jspecify.annotations.NullMarked;
