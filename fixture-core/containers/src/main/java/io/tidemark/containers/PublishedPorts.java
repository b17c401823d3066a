package io.tidemark.containers;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.Ports;
import com.github.dockerjava.api.model.Ports.Binding;
import io.tidemark.broker.network.PortReservation;
import io.tidemark.internal.nodes.node.ClusterListeners;
import io.tidemark.internal.nodes.ports.PortRelay;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.testcontainers.containers.GenericContainer;

/**
 * Makes the ports of a node's container reachable at the loopback address of this machine, with the same numbers. A local
 * engine publishes them there. An engine on another host chooses free ports, since nothing can be reserved there, and
 * relays lead to these.
 */
final class PublishedPorts implements Closeable {
    private static final Pattern TAKEN = Pattern.compile(
            "BindException|already in use|already allocated|ports are not available", Pattern.CASE_INSENSITIVE);

    private final EngineHost host;
    private final Set<Integer> ofListeners;
    private final PortReservation control;
    private final Map<Integer, Integer> published = new ConcurrentHashMap<>();
    private final List<PortRelay> relays = new ArrayList<>();

    /** @param ofListeners the ports of the node's listeners, which the cluster has reserved */
    PublishedPorts(Set<Integer> ofListeners) throws IOException {
        this.host = EngineHost.find().preferLoopback();
        this.ofListeners = ofListeners;
        this.control = PortReservation.reserve(ClusterListeners.HOST, 0);
    }

    /** Returns the port at which the test controls the program. */
    int controlPort() {
        return control.port();
    }

    private List<Integer> all() {
        return Stream.concat(ofListeners.stream(), Stream.of(controlPort()))
                .sorted()
                .toList();
    }

    void applyTo(GenericContainer<?> container) {
        // Testcontainers then waits until the engine has told the numbers of the published ports.
        container.setExposedPorts(all());
        container.withCreateContainerCmdModifier(this::publish);
    }

    private void publish(CreateContainerCmd create) {
        Ports bindings = new Ports();
        for (int port : all()) {
            bindings.bind(
                    new ExposedPort(port),
                    host.isHostOfNodes()
                            ? Binding.bindIpAndPort(host.publishAddress(), port)
                            : Binding.bindIp(host.publishAddress()));
        }
        Objects.requireNonNull(create.getHostConfig()).withPortBindings(bindings);
        create.withExposedPorts(all().stream().map(ExposedPort::new).toList());
    }

    /** Opens the way to a container that has started. */
    synchronized void open(GenericContainer<?> started) throws IOException {
        if (host.isHostOfNodes()) {
            return;
        }
        all().forEach(port -> published.put(port, started.getMappedPort(port)));
        for (int port : ofListeners) {
            InetSocketAddress target = new InetSocketAddress(host.address(), started.getMappedPort(port));
            relays.add(new PortRelay(port, () -> target));
        }
    }

    /** Connects to a port of the container, see {@link EngineHost#connect}. */
    Socket connect(int port, BooleanSupplier isInVain) throws IOException {
        return host.connect(published.getOrDefault(port, port), isInVain);
    }

    /** Returns the reason for a failed start, with an explanation if it is that a port is in use. */
    String explain(String reason) {
        return TAKEN.matcher(reason).find()
                ? "another process or container has taken one of its ports " + all() + " on " + ClusterListeners.HOST
                        + ", on this machine or in the engine's virtual machine. End that process, or start a new"
                        + " cluster. The error was: " + reason
                : reason;
    }

    @Override
    public synchronized void close() throws IOException {
        relays.forEach(PortRelay::close);
        control.close();
    }
}
