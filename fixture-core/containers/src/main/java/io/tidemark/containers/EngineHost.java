package io.tidemark.containers;

import io.tidemark.broker.types.HostPort;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.node.ClusterListeners;
import io.tidemark.internal.support.waiting.Wait;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.testcontainers.DockerClientFactory;

/**
 * The host on which the engine publishes the ports of containers.
 *
 * @param address where this JVM reaches them
 */
record EngineHost(InetAddress address) {
    /** Shorter than the minute for which the program of a node waits for the test. */
    private static final long CONNECT_SECONDS = 30;

    private static final int ATTEMPT_MS = 2_000;
    private static final long RETRY_MS = 50;

    /** Returns the host that Testcontainers names. */
    static EngineHost find() {
        return of(DockerClientFactory.instance().dockerHostIpAddress());
    }

    static EngineHost of(String name) {
        try {
            return new EngineHost(InetAddress.getByName(name));
        } catch (IOException e) {
            throw new ClusterException(
                    "Cannot resolve [" + name + "], the host of the container engine; check DOCKER_HOST and"
                            + " TESTCONTAINERS_HOST_OVERRIDE",
                    e);
        }
    }

    /** Returns the loopback address for another address of this machine, such as that of the engine's bridge. */
    EngineHost preferLoopback() throws IOException {
        boolean isOwn = address.isLoopbackAddress()
                ? !(address instanceof Inet4Address)
                : NetworkInterface.getByInetAddress(address) != null;
        return isOwn ? of(ClusterListeners.HOST) : this;
    }

    /** Returns true if this is the host in the addresses of the nodes, so that clients reach published ports directly. */
    boolean isHostOfNodes() {
        return address.getHostAddress().equals(ClusterListeners.HOST);
    }

    /** Returns the address to publish ports on. Another machine may not have the one by which it is known here. */
    String publishAddress() {
        return address.isLoopbackAddress() ? address.getHostAddress() : "0.0.0.0";
    }

    /**
     * Makes the first connection to a published port. It is retried, because an engine in a virtual machine may forward
     * the port seconds after the container has started.
     *
     * @param isInVain returns true when the container has ended
     */
    Socket connect(int port, BooleanSupplier isInVain) throws IOException {
        AtomicReference<IOException> failure = new AtomicReference<>();
        AtomicBoolean hasEnded = new AtomicBoolean();
        Optional<Socket> connected = Wait.upTo(Duration.ofSeconds(CONNECT_SECONDS), "the port of a container")
                .every(Duration.ofMillis(RETRY_MS))
                .until(
                        () -> {
                            try {
                                return Optional.of(connectOnce(port));
                            } catch (IOException e) {
                                failure.set(e);
                                hasEnded.set(isInVain.getAsBoolean());
                                return Optional.<Socket>empty();
                            }
                        },
                        socket -> socket.isPresent() || hasEnded.get());
        if (connected.isPresent()) {
            return connected.get();
        }
        IOException last = Objects.requireNonNull(failure.get());
        if (hasEnded.get()) {
            throw new IOException("Its container has ended", last);
        }
        throw new IOException(
                "The published port [" + new HostPort(address.getHostAddress(), port) + "] was not reached in "
                        + CONNECT_SECONDS + " s: " + last.getMessage() + ". If the engine publishes ports on"
                        + " another host, name that in TESTCONTAINERS_HOST_OVERRIDE",
                last);
    }

    private Socket connectOnce(int port) throws IOException {
        Socket socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(address, port), ATTEMPT_MS);
            if (socket.getLocalSocketAddress().equals(socket.getRemoteSocketAddress())) {
                // The system may choose the very port for this end as long as nothing listens there.
                socket.setSoLinger(true, 0);
                throw new ConnectException("Nothing listens there");
            }
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }
}
