package io.tidemark.containers.internal;

import io.tidemark.backend.Backend;
import io.tidemark.containers.ContainerOptions;
import io.tidemark.internal.nodes.backends.BackendProvider;

/**
 * Creates the backend for {@code BackendType.APACHE_KAFKA_CONTAINERS}. {@link java.util.ServiceLoader} finds this class.
 *
 * <pre>{@code
 * Cluster cluster = Cluster.builder().brokers(3).backend(BackendType.APACHE_KAFKA_CONTAINERS).start();
 * }</pre>
 */
public final class ApacheKafkaContainerProvider implements BackendProvider {
    @Override
    public String id() {
        return "apache-kafka-containers";
    }

    @Override
    public Backend create() {
        return ContainerBackendProvider.create(id(), ContainerOptions.APACHE_KAFKA);
    }
}
