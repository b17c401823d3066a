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
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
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
