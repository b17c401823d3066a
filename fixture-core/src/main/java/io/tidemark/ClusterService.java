package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.state.ReplicaRecord;
import java.util.Map;

/**
 * A program that runs beside a cluster and uses it, for example a schema registry or a worker of Kafka Connect. It is
 * healed, reset and closed with the cluster, on every backend. Implementations are thread-safe.
 *
 * <pre>{@code
 * record Audit(HttpServer server) implements ClusterService {
 *     public String name() {
 *         return "audit server";
 *     }
 *
 *     public void close() {
 *         server.stop(0);
 *     }
 * }
 * }</pre>
 */
@ApiStatus.Experimental
public interface ClusterService extends AutoCloseable {
    /** Returns the name for messages and for the timeline, for example {@code schema registry}. */
    String name();

    /** Returns the settings with which clients find the service. {@link Cluster#clientConfig()} contains them. */
    default Map<String, String> clientConfig() {
        return Map.of();
    }

    /** Returns true if the settings name its port. Its cluster then ends with its test, also if it is declared as shared. */
    default boolean hasFixedPort() {
        return false;
    }

    /**
     * Returns the settings of a client for keys or values of a type that Kafka has no serde for; empty if the service has
     * none either.
     *
     * @param setting the setting that names the class, for example {@code value.serializer}
     */
    default Map<String, String> serdeConfig(Class<?> type, String setting) {
        return Map.of();
    }

    /** Returns a record of a topic as assertions and the evidence show it. Must neither wait nor throw. */
    default ReplicaRecord decode(String topic, ReplicaRecord record) {
        return record;
    }

    /** Returns the state of the service for the evidence of a failed test. Must not wait for brokers that are down. */
    default String describe() {
        return "running";
    }

    /** Is called when the nodes and every {@link ServiceFault} are healed, to repair what their faults have broken. */
    default void heal() {}

    /** Stops using the cluster, whose topics are about to be deleted. Nodes may be down. */
    default void beforeReset() {}

    /** Returns to the state after the start of the service. The cluster is healthy and has only its declared topics. */
    default void afterReset() {}

    /** Stops the service, before the nodes are stopped. Nodes may be down. Calling it again has no effect. */
    @Override
    void close();
}
