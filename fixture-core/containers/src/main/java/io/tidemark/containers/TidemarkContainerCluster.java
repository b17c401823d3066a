package io.tidemark.containers;

import io.tidemark.Cluster;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.broker.types.HostPort;
import io.tidemark.settings.BackendType;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.output.OutputFrame;
import org.testcontainers.lifecycle.Startable;

/**
 * A cluster in containers, for tests that start their containers with Testcontainers. It needs no JUnit. Clients on the
 * machine of the test and clients in other containers have different addresses for it. Not thread-safe.
 *
 * <pre>{@code
 * try (Network network = Network.newNetwork();
 *         TidemarkContainerCluster kafka =
 *                 new TidemarkContainerCluster().withBrokers(3).withNetwork(network, "kafka")) {
 *     kafka.start();
 *     GenericContainer<?> application = new GenericContainer<>("billing:latest")
 *             .withNetwork(network)
 *             .withEnv("BOOTSTRAP_SERVERS", kafka.getNetworkBootstrapServers());
 *     kafka.cluster().broker(1).kill();
 * }
 * }</pre>
 *
 * <p>The rest of this comment also holds for the backends {@code containers} and {@code apache-kafka-containers}.
 *
 * <h2>Addresses</h2>
 *
 * <p>The test reaches the nodes at {@code 127.0.0.1}, and a node keeps its address when it restarts. If the engine is
 * on another host, the JVM of the test forwards the connections, so a breakpoint that suspends the whole JVM suspends
 * them too. Tidemark retries the first connection to a container for 30 s, because Colima forwards a port only some
 * time after the start. If Testcontainers reports the wrong host, set {@code TESTCONTAINERS_HOST_OVERRIDE}.
 *
 * <h2>Files</h2>
 *
 * <p>At the start, Tidemark checks whether the engine can see the folder of the cluster. To skip the check, set
 * {@code tidemark.containers.share.folder} to {@code always} or {@code never}. In a shared folder, the nodes run as its
 * owner, or as root with a rootless engine. Otherwise they run as root, and keep their data in a volume:
 *
 * <ul>
 *   <li>Kills, restarts, assertions on records, evidence, recordings, {@code saveTo} and {@code from} work. Tidemark
 *       copies the files of a replica each time that the test reads its records.
 *   <li>With {@code keepFiles}, the files are complete only when the cluster is closed.
 *   <li>{@code logDirectory()}, the segments of a replica and {@code flipBit} are refused.
 * </ul>
 *
 * <p>Besides the containers of its nodes, a cluster has a volume and a container that is never started. Their names
 * begin with {@code tidemark-files-}, and closing the cluster removes them.
 */
@ApiStatus.Stable
public final class TidemarkContainerCluster implements Startable {
    /** The listener for clients in the same network. */
    private static final String NETWORK_LISTENER = "NETWORK";

    private final Cluster.Builder settings = Cluster.builder().backend(BackendType.CONTAINERS);
    private ContainerOptions options = ContainerOptions.DEFAULT;
    private @Nullable Cluster cluster;

    /** Sets the number of brokers; the default is 1. The controller has a container of its own. */
    public TidemarkContainerCluster withBrokers(int brokers) {
        settings.brokers(brokers);
        return this;
    }

    /** Sets the image of all nodes. It needs Java 25 or newer. */
    public TidemarkContainerCluster withImage(String image) {
        options = options.withImage(image);
        return this;
    }

    /**
     * Runs Apache Kafka instead of Tidemark's own nodes.
     *
     * @param image an image with the layout of {@code apache/kafka} or {@code confluentinc/cp-kafka}
     */
    public TidemarkContainerCluster withApacheKafka(String image) {
        settings.backend(BackendType.APACHE_KAFKA_CONTAINERS);
        options = new ContainerOptions(image, true, options.network(), options.alias(), options.change());
        return this;
    }

    /**
     * Puts the nodes into a network. Containers in the same network reach them at
     * {@link #getNetworkBootstrapServers()}.
     *
     * @param alias the start of their host names: with {@code kafka}, broker 1 is {@code kafka-1}
     */
    public TidemarkContainerCluster withNetwork(Network network, String alias) {
        options = options.withNetwork(network, alias);
        return this;
    }

    /**
     * Adds a consumer of the output of all nodes, as for other containers.
     *
     * <pre>{@code
     * new TidemarkContainerCluster().withLogConsumer(new Slf4jLogConsumer(log));
     * }</pre>
     */
    public TidemarkContainerCluster withLogConsumer(Consumer<OutputFrame> consumer) {
        return withContainers(container -> container.withLogConsumer(consumer));
    }

    /**
     * Changes the container of each node before it starts, for example its memory or its labels.
     *
     * <pre>{@code
     * new TidemarkContainerCluster().withContainers(container -> container.withLabel("team", "billing"));
     * }</pre>
     */
    public TidemarkContainerCluster withContainers(Consumer<GenericContainer<?>> change) {
        options = options.withChange(change);
        return this;
    }

    /** Changes the settings of the cluster, for example its topics. */
    public TidemarkContainerCluster withSettings(Consumer<Cluster.Builder> change) {
        change.accept(settings);
        return this;
    }

    /** Starts the cluster. Calling it again has no effect, as with other containers. */
    @Override
    public void start() {
        if (cluster != null) {
            return;
        }
        if (options.network() != null) {
            ContainerOptions chosen = options;
            settings.advertisedListener(
                    NETWORK_LISTENER, (id, address) -> chosen.hostOf(id) + ":" + HostPort.portOf(address));
        }
        cluster = settings.start(new ContainerBackend(options));
    }

    /** Stops the cluster and removes its containers. */
    @Override
    public void stop() {
        Cluster started = cluster;
        cluster = null;
        if (started != null) {
            started.close();
        }
    }

    /** Returns the address for clients on the machine of the test. */
    public String getBootstrapServers() {
        return cluster().bootstrapServers();
    }

    /**
     * Returns the address for clients in other containers of the same network.
     *
     * @throws IllegalStateException if the cluster has no network
     */
    public String getNetworkBootstrapServers() {
        if (options.network() == null) {
            throw new IllegalStateException("The cluster is in no network that other containers can join: call"
                    + " withNetwork(network, \"kafka\") before start()");
        }
        return cluster().bootstrapServers(NETWORK_LISTENER);
    }

    /**
     * Returns the cluster, whose state can be checked and whose nodes can be killed.
     *
     * @throws IllegalStateException if it is not started
     */
    public Cluster cluster() {
        if (cluster == null) {
            throw new IllegalStateException("The cluster does not run: call start() first");
        }
        return cluster;
    }
}
