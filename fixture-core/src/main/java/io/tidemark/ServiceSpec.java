package io.tidemark;

import io.tidemark.broker.types.ApiStatus;

/**
 * The settings of a service beside a cluster. Equal settings have the same {@code toString()}, so that tests can share
 * a cluster that has the service.
 *
 * <pre>{@code
 * Cluster cluster = Cluster.builder().service(started -> new Audit(started.bootstrapServers())).start();
 * }</pre>
 *
 * @param <S> the type of the running service
 */
@FunctionalInterface
@ApiStatus.Experimental
public interface ServiceSpec<S extends ClusterService> {
    /** Starts the service and waits until it is ready. If that fails, nothing of it is left. */
    S start(Cluster cluster);
}
