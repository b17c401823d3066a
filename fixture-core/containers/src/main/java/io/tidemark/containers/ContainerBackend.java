package io.tidemark.containers;

import io.tidemark.backend.Backend;
import io.tidemark.backend.Capability;
import io.tidemark.broker.types.ApiStatus;
import java.util.Set;

/**
 * Runs each node in a container of its own. {@code kill} and {@code pause} are those of the container engine. Everything
 * else works as with nodes in processes.
 *
 * <p>The engine may run on another machine. If it does not see the folder of the cluster, the data is in a volume, and the
 * cluster lacks {@link Capability#FILES}. The image needs Java 25 or newer and, for Apache Kafka, its jars.
 *
 * <pre>{@code
 * ContainerOptions options = ContainerOptions.DEFAULT.withImage("eclipse-temurin:25-jdk");
 * Cluster cluster = Cluster.builder().backend(BackendType.CONTAINERS).start(new ContainerBackend(options));
 * }</pre>
 */
@ApiStatus.Experimental
public final class ContainerBackend implements Backend {
    private final ContainerNodes nodes;

    public ContainerBackend(ContainerOptions options) {
        nodes = new ContainerNodes(options, FolderSharing.of(System.getProperty(FolderSharing.PROPERTY, "auto")));
    }

    @Override
    public String name() {
        return nodes.name();
    }

    @Override
    public Set<Capability> capabilities() {
        return nodes.capabilities();
    }

    @Override
    public <T> T unwrap(Class<T> type) {
        return nodes.unwrap(type);
    }
}
