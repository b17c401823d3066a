package io.tidemark.containers;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.Ports;
import com.github.dockerjava.api.model.Ports.Binding;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.broker.types.HostPort;
import io.tidemark.broker.types.Uuid;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.backends.process.JvmCommand;
import io.tidemark.internal.nodes.backends.process.SingleNodeProgram;
import io.tidemark.settings.FixtureDefaults;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.SortedMap;
import java.util.SplittableRandom;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.utility.DockerImageName;

/**
 * A cluster of one node in one container, for tests that only need a Kafka address. It has all settings of a
 * {@link GenericContainer}, for example {@link #withReuse} and {@link #withLogConsumer}. For several brokers and for
 * faults, use {@link TidemarkContainerCluster}.
 *
 * <pre>{@code
 * TidemarkContainer kafka = new TidemarkContainer().withReuse(true);
 * kafka.start();
 * settings.put("bootstrap.servers", kafka.getBootstrapServers());
 * }</pre>
 *
 * <p>With {@code withReuse(true)}, the next test run uses the same container if the jars are the same. Clients connect
 * to {@code getHost()} and a mapped port. If that host is a loopback address, the port is published only on the
 * loopback address. For assertions, connect to it with {@code Cluster.builder().bootstrapServers(address)}.
 */
@ApiStatus.Stable
public final class TidemarkContainer extends GenericContainer<TidemarkContainer> {
    private static final int PORT = 9092;
    private static final int NETWORK_PORT = 9093;
    private static final int CONTROLLER_PORT = 9094;
    /** The coordinators of transactions and share groups connect to the node itself, inside the container. */
    private static final String OWN_LISTENER = "INTERNAL://127.0.0.1:9095";

    private static final String PROPERTIES = "/tmp/tidemark.properties";

    private final SortedMap<String, String> config = FixtureDefaults.forBrokers(1);

    /** Uses the image that the system property {@value ContainerOptions#IMAGE_PROPERTY} names, or Eclipse Temurin. */
    public TidemarkContainer() {
        this(ContainerOptions.DEFAULT.image());
    }

    /** @param image the name of an image with Java 25 or newer */
    public TidemarkContainer(String image) {
        super(DockerImageName.parse(image));
        ContainerCommand command =
                new ContainerCommand(JvmCommand.ofNode("a node", Path.of(""), SingleNodeProgram.class, PROPERTIES));
        withExposedPorts(PORT);
        withCommand(command.arguments());
        withCopyToContainer(command, ContainerCommand.LIBRARIES);
        withCreateContainerCmdModifier(create -> restrictPort(create.withEntrypoint("java")));
        waitingFor(Wait.forLogMessage("Tidemark node .*\\n", 1));
    }

    /** Keeps the port of a local engine from other machines, unless the test has chosen how it is published. */
    private static void restrictPort(CreateContainerCmd create) {
        Ports ports = Objects.requireNonNull(create.getHostConfig()).getPortBindings();
        Binding[] restricted = {Binding.bindIp(EngineHost.find().publishAddress())};
        ports.getBindings()
                .computeIfPresent(
                        new ExposedPort(PORT),
                        (port, bindings) -> List.of(bindings).equals(List.of(Binding.empty())) ? restricted : bindings);
    }

    /** Sets a broker config by Kafka's name. */
    public TidemarkContainer withConfig(String name, String value) {
        config.put(name, value);
        // Testcontainers reuses only a container with the same labels.
        return withLabel("io.tidemark." + name, value);
    }

    /** Returns the address for clients on the machine of the test. */
    public String getBootstrapServers() {
        return new HostPort(getHost(), getMappedPort(PORT)).toString();
    }

    /**
     * Returns the address for clients in other containers of the same network.
     *
     * @throws IllegalStateException if the container has no network
     */
    public String getNetworkBootstrapServers() {
        if (getNetwork() == null) {
            throw new IllegalStateException("The container is in no network: call withNetwork(network) before start()");
        }
        List<String> aliases = getNetworkAliases();
        // The first one is a random name of Testcontainers.
        return aliases.getLast() + ":" + NETWORK_PORT;
    }

    @Override
    protected void containerIsStarting(InspectContainerResponse containerInfo, boolean reused) {
        if (!reused) {
            copyFileToContainer(Transferable.of(properties()), PROPERTIES);
        }
    }

    @Override
    protected void containerIsStarted(InspectContainerResponse containerInfo) {
        try {
            EngineHost.find().connect(getMappedPort(PORT), () -> !isRunning()).close();
        } catch (IOException e) {
            throw new ClusterException("Cannot connect to the node: " + e.getMessage(), e);
        }
    }

    private String properties() {
        List<String> listeners = new ArrayList<>(List.of("PLAINTEXT://0.0.0.0:" + PORT));
        List<String> advertised = new ArrayList<>(List.of("PLAINTEXT://" + getBootstrapServers()));
        if (getNetwork() != null) {
            listeners.add("NETWORK://0.0.0.0:" + NETWORK_PORT);
            advertised.add("NETWORK://" + getNetworkBootstrapServers());
        }
        listeners.add(OWN_LISTENER);
        advertised.add(OWN_LISTENER);
        listeners.add("CONTROLLER://127.0.0.1:" + CONTROLLER_PORT);
        config.putAll(Map.of(
                "cluster.id", Uuid.random(new SplittableRandom()).toString(),
                "process.roles", "broker,controller",
                "node.id", "1",
                "listeners", String.join(",", listeners),
                "advertised.listeners", String.join(",", advertised),
                "listener.security.protocol.map",
                        "PLAINTEXT:PLAINTEXT,NETWORK:PLAINTEXT,INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT",
                "inter.broker.listener.name", "INTERNAL",
                "controller.listener.names", "CONTROLLER",
                "controller.quorum.voters", "1@127.0.0.1:" + CONTROLLER_PORT,
                "log.dirs", "/tmp/tidemark"));
        Properties all = new Properties();
        all.putAll(config);
        StringWriter text = new StringWriter();
        try {
            all.store(text, null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text + SingleNodeProgram.END;
    }
}
