/**
 * Provides Kafka clusters to JUnit tests. {@link io.tidemark.junit5.KafkaCluster} on a class starts one cluster for all
 * its tests; on a method or an instance field it starts one for each test.
 *
 * <p>Clusters and injected objects are closed at the end of the class or test that they belong to. A test uses the
 * cluster that is declared nearest to it: on the test, then on its class, then on the enclosing classes. Two clusters
 * at the same level need names. The module for Spring may keep
 * clusters longer than one class.
 *
 * <p>There is no static state, so tests may run in parallel. JUnit 5.10 or newer is required.
 */
@NullMarked
package io.tidemark.junit5;

import org.jspecify.annotations.NullMarked;
