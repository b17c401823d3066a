package io.tidemark.connect;

import io.tidemark.Cluster;
import io.tidemark.FaultyService;
import io.tidemark.ServiceFault;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.explain.causes.ServiceErrors;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Running workers of Kafka Connect. Their connectors last as long as the topics of the cluster: a reset replaces the
 * workers with new ones, which have no connectors and no offsets. Thread-safe.
 *
 * <pre>{@code
 * ConnectorHandle ledger = connect.create("ledger", LedgerSink.class, Map.of("topics", "orders"));
 * ConnectorAssert.assertThat(ledger).eventually().isRunning();
 * }</pre>
 */
@ApiStatus.Stable
public final class ConnectHandle implements FaultyService<ConnectFaults> {
    private final Cluster cluster;
    private final Connect settings;
    private volatile Deployment deployment;

    ConnectHandle(Cluster cluster, Connect settings) {
        this.cluster = cluster;
        this.settings = settings;
        this.deployment = new Deployment(cluster, settings);
        ServiceErrors.of(cluster).add(this::errors);
    }

    private List<ServiceErrors.Report> errors() {
        return ConnectorErrors.of(deployment.workers());
    }

    /** Creates a connector as {@link #create(String, Map)} does, with this class as {@code connector.class}. */
    public ConnectorHandle create(String name, Class<?> connectorClass, Map<String, String> config) {
        Map<String, String> all = new TreeMap<>(config);
        all.put("connector.class", connectorClass.getName());
        return create(name, all);
    }

    /**
     * Creates a connector. On return it has a status. Its tasks start soon after.
     *
     * @throws ConnectRequestException if the config is invalid, or the workers do not have the class
     * @throws IllegalArgumentException if a connector has this name
     */
    public ConnectorHandle create(String name, Map<String, String> config) {
        if (connectors().contains(name)) {
            throw new IllegalArgumentException(
                    "Connector [" + name
                            + "] exists already, perhaps from an earlier test on this cluster. Choose another name, or delete it");
        }
        return connector(name).configure(config);
    }

    /** Returns the handle of a connector, which need not exist yet. It is valid until the cluster is reset. */
    public ConnectorHandle connector(String name) {
        return new ConnectorHandle(deployment.workers(), name);
    }

    /** Returns the sorted names of all connectors. */
    public List<String> connectors() {
        return deployment.workers().connectors();
    }

    /**
     * Returns the address of the REST API of a worker without a fault, for example {@code http://127.0.0.1:41234}.
     *
     * @throws IllegalStateException if there is no such worker
     */
    public URI url() {
        return deployment.workers().url();
    }

    /**
     * Sends one request to {@link #url()} and returns the response, whatever its status.
     *
     * @param path URL-encoded, for example {@code /connector-plugins}
     * @param json the body; may be empty
     */
    public RestResponse request(String method, String path, String json) {
        return deployment.workers().send(method, path, json);
    }

    boolean hasSettings(Connect other) {
        return settings.toString().equals(other.toString());
    }

    @Override
    public String name() {
        return "Kafka Connect";
    }

    @Override
    public ConnectFaults faults(Consumer<ServiceFault> listener) {
        return new ConnectFaults(deployment, listener);
    }

    @Override
    public String describe() {
        return deployment.workers().describe();
    }

    /** Starts the workers again that have exited, as a worker does after some errors of the brokers. */
    @Override
    public void heal() {
        deployment.restartEnded();
    }

    @Override
    public void beforeReset() {
        deployment.close();
    }

    @Override
    public void afterReset() {
        deployment = new Deployment(cluster, settings);
    }

    @Override
    public void close() {
        deployment.close();
    }
}
