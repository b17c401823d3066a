package io.tidemark.clients;

import io.tidemark.broker.types.ApiStatus;
import java.util.Map;

/**
 * The cluster that clients connect to. {@code Cluster} implements it.
 *
 * <pre>{@code
 * TargetCluster target = cluster;
 * String address = target.bootstrapServers();
 * }</pre>
 */
@ApiStatus.Experimental
public interface TargetCluster {
    /** Returns the address for clients: the host and port of every broker, separated by commas. */
    String bootstrapServers();

    /** Returns the settings with which clients connect: the address, and what they need to log in. */
    Map<String, String> clientConfig();

    /**
     * Returns the settings with which a service beside the cluster serializes a type; empty if none does.
     *
     * @param setting the setting that names the class, for example {@code value.serializer}
     */
    Map<String, String> serdeConfig(Class<?> type, String setting);

    /**
     * Returns true if the running brokers support an API and advertise it to clients.
     *
     * @param apiKey Kafka's number for the API
     */
    boolean serves(int apiKey);

    /**
     * Records a warning about a probable mistake in the test, for the evidence of a failed test.
     *
     * @param subject what it concerns, for example a client
     */
    void warn(String subject, String text);

    /**
     * Takes the thread of a closed client that a fault keeps from ending. The cluster waits for it after a reset, and when it is closed.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a method can be hidden.
    default void joinAtClose(Thread thread) {}
}
