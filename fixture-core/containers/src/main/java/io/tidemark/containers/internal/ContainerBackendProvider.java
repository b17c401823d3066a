package io.tidemark.containers.internal;

import io.tidemark.backend.Backend;
import io.tidemark.containers.ContainerBackend;
import io.tidemark.containers.ContainerOptions;
import io.tidemark.internal.nodes.backends.BackendProvider;
import java.util.Objects;
import org.testcontainers.containers.GenericContainer;

/**
 * Creates the backend for {@code BackendType.CONTAINERS}. {@link java.util.ServiceLoader} finds this class.
 *
 * <pre>{@code
 * Cluster cluster = Cluster.builder().brokers(3).backend(BackendType.CONTAINERS).start();
 * }</pre>
 */
public final class ContainerBackendProvider implements BackendProvider {
    @Override
    public String id() {
        return "containers";
    }

    @Override
    public Backend create() {
        return create(id(), ContainerOptions.DEFAULT);
    }

    static Backend create(String id, ContainerOptions options) {
        try {
            // Fails if the class cannot be loaded.
            Objects.requireNonNull(GenericContainer.class);
        } catch (NoClassDefFoundError e) {
            throw new IllegalStateException(
                    "The backend [" + id + "] needs Testcontainers: add the dependency"
                            + " org.testcontainers:testcontainers, 1.21.4 or newer, to the tests",
                    e);
        }
        return new ContainerBackend(options);
    }
}
