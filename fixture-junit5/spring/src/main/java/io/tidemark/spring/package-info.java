/**
 * Supports {@code @KafkaCluster} on Spring tests. The cluster is started before the application context and closed
 * after its beans. It is part of the key under which Spring caches contexts: test classes with equal clusters share a
 * context.
 *
 * <p>The module only needs to be on the class path; tests use no type but
 * {@link io.tidemark.spring.SpringBootPipeline}. Spring finds
 * {@link io.tidemark.spring.internal.ClusterContextCustomizerFactory} by {@code META-INF/spring.factories}. The JUnit extension
 * finds {@link io.tidemark.spring.internal.SpringClusterOwner} by {@link java.util.ServiceLoader}. Tested with Spring Boot 3.5
 * and 4.2. Thread-safe.
 *
 * <h2>Implementation</h2>
 *
 * <p>This module makes the clusters of a Spring test part of its context's cache key. {@code ClusterContextCustomizer}
 * starts them before the application's beans and closes them after these. {@code SpringClusterOwner}, a
 * {@code ClusterOwner}, gives the JUnit extension the same clusters. The JUnit extension requests them after the
 * {@code beforeAll} of every other extension, because this starts the application, which may need what those extensions
 * start. Without this module, {@code SpringContexts} closes a context with its cluster.
 */
@NullMarked
package io.tidemark.spring;

import org.jspecify.annotations.NullMarked;
