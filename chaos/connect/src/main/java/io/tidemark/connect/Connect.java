package io.tidemark.connect;

import io.tidemark.Cluster;
import io.tidemark.ServiceSpec;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.chaos.exactlyonce.Pipeline;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The settings of workers of Kafka Connect. Immutable: each method returns new settings.
 *
 * <pre>{@code
 * Cluster cluster = Cluster.builder().service(Connect.distributed(2).plugins(LedgerSink.class)).start();
 * ConnectHandle connect = cluster.services().get(ConnectHandle.class);
 * }</pre>
 *
 * <p>The jars of Kafka Connect 4.0 or later must be in {@code target/kafka}, or in the folder that the system property
 * {@code tidemark.kafka.jars} names. To add workers to a running cluster, pass the settings to
 * {@code cluster.services().start(...)}.
 *
 * <p>Each group of workers gets its own group id and internal topics. The consumer group of a sink connector is always
 * {@code connect-<name>}, as in production. In a secured cluster, the workers use the same login as injected clients.
 *
 * <h2>Defaults that differ from Kafka's</h2>
 *
 * <ul>
 *   <li>{@code key.converter} and {@code value.converter} are {@code StringConverter}. The converters also get the
 *       client settings of the other services beside the cluster, such as the URL of a schema registry.
 *   <li>{@code offset.flush.interval.ms} is 200 instead of 60000.
 *   <li>{@code heartbeat.interval.ms} is 200 instead of 3000.
 *   <li>{@code scheduled.rebalance.max.delay.ms} is 0 instead of 300000.
 *   <li>{@code offset.storage.partitions} and {@code status.storage.partitions} are 1 instead of 25 and 5.
 *   <li>The replication factor of the internal topics is the number of brokers, and at most 3.
 *   <li>{@code plugin.discovery} is {@code service_load}. With {@link #pluginPath}, Kafka's {@code hybrid_warn}
 *       applies, and the start takes longer.
 * </ul>
 */
@ApiStatus.Stable
public final class Connect implements ServiceSpec<ConnectHandle> {
    private static final int MOST_WORKERS = 16;

    /** The configs that a test cannot set, each with the advice that the error gives. */
    private static final Map<String, String> RESERVED = Map.of(
            "bootstrap.servers", "workers use the cluster that starts them",
            "listeners", "ConnectHandle.url() returns the address",
            "rest.advertised.host.name", "ConnectHandle.url() returns the address",
            "rest.advertised.port", "ConnectHandle.url() returns the address",
            "plugin.path", "use pluginPath");

    final boolean isDistributed;
    final int workers;
    final List<Class<?>> plugins;
    final List<Path> pluginPath;
    final Map<String, String> config;

    private Connect(
            boolean isDistributed,
            int workers,
            List<Class<?>> plugins,
            List<Path> pluginPath,
            Map<String, String> config) {
        this.isDistributed = isDistributed;
        this.workers = workers;
        this.plugins = plugins;
        this.pluginPath = pluginPath;
        this.config = config;
    }

    /**
     * Returns the settings of workers that form a group and keep their state in topics.
     *
     * @throws IllegalArgumentException if the number is not from 1 to 16
     */
    public static Connect distributed(int workers) {
        if (workers < 1 || workers > MOST_WORKERS) {
            throw new IllegalArgumentException(
                    "Cannot start [" + workers + "] workers of Kafka Connect; expected 1 to " + MOST_WORKERS);
        }
        return new Connect(true, workers, List.of(), List.of(), Map.of());
    }

    /** Returns the settings of one worker that keeps the offsets of source connectors in a file. */
    public static Connect standalone() {
        return new Connect(false, 1, List.of(), List.of(), Map.of());
    }

    /**
     * Adds connectors, transformations, converters or other plugins from the class path of the test. Those with a
     * service loader manifest (KIP-898) are found without this.
     *
     * @throws IllegalArgumentException if a class is no plugin of Kafka Connect, or is not public
     */
    public Connect plugins(Class<?>... classes) {
        Stream.of(classes).forEach(PluginManifests::requirePlugin);
        return new Connect(
                isDistributed,
                workers,
                Stream.concat(plugins.stream(), Stream.of(classes)).toList(),
                pluginPath,
                config);
    }

    /**
     * Adds a folder to {@code plugin.path}. Each jar or folder in it is a plugin with its own class loader. Workers then
     * have the class path of the test only if {@link #plugins} names a class.
     *
     * @throws IllegalArgumentException if the folder does not exist
     */
    public Connect pluginPath(Path folder) {
        Path absolute = folder.toAbsolutePath();
        if (!Files.isDirectory(absolute)) {
            throw new IllegalArgumentException("The plugin path [" + absolute
                    + "] is no folder; expected one with a jar or folder for each plugin");
        }
        return new Connect(
                isDistributed,
                workers,
                plugins,
                Stream.concat(pluginPath.stream(), Stream.of(absolute)).toList(),
                config);
    }

    /**
     * Sets a config of the workers, for example {@code exactly.once.source.support}.
     *
     * @throws IllegalArgumentException for the addresses and {@code plugin.path}, which the fixture sets
     */
    public Connect config(String name, String value) {
        if (RESERVED.containsKey(name)) {
            throw new IllegalArgumentException("Cannot set [" + name + "] of a Connect worker: " + RESERVED.get(name));
        }
        if (!isDistributed && name.equals("exactly.once.source.support")) {
            throw new IllegalArgumentException("A standalone worker ignores [" + name + "]; use distributed workers");
        }
        Map<String, String> all = new TreeMap<>(config);
        all.put(name, value);
        return new Connect(isDistributed, workers, plugins, pluginPath, all);
    }

    /**
     * Starts the workers. Call {@code cluster.services().start(settings)} instead, so that they end with the cluster.
     *
     * @throws io.tidemark.errors.ClusterException if a worker does not start; the message has its last output
     */
    @Override
    public ConnectHandle start(Cluster cluster) {
        return new ConnectHandle(cluster, this);
    }

    /**
     * Returns an application for one run of {@code ExactlyOnce}. Each of its instances is a worker with these settings,
     * and together they run one connector. With {@code verify()}, the JDBC URLs and the local URLs in the config of a sink
     * connector lead through the proxy.
     *
     * <pre>{@code
     * ExactlyOnce.on(cluster).fromSource(table::insert).to("orders")
     *         .pipeline(1, settings.pipeline(cluster, "orders", connectorConfig));
     * }</pre>
     *
     * @throws IllegalStateException if these settings have several workers, since the run sets their number
     */
    public Pipeline.Factory pipeline(Cluster cluster, String connector, Map<String, String> connectorConfig) {
        if (workers != 1) {
            throw new IllegalStateException("Each instance of a pipeline is one worker, but these settings have ["
                    + workers + "]. Use distributed(1), and give the number to ExactlyOnce.pipeline()");
        }
        return new ConnectPipelines(
                new Workers(new WorkerSetup(cluster, this)), connector, Map.copyOf(connectorConfig));
    }

    @Override
    public String toString() {
        return "Kafka Connect (" + (isDistributed ? workers + " distributed" : "standalone") + ", plugins "
                + plugins.stream().map(Class::getName).toList() + ", plugin path " + pluginPath + ", config " + config
                + ")";
    }
}
