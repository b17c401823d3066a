package io.tidemark.broker.network;

import io.tidemark.broker.types.HostPort;
import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SocketChannel;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Reserves a TCP port for a listener that is closed and reopened, in the same way on every system.
 *
 * <p>No TCP socket holds the port. macOS and Windows would not let the listener bind beside it, and macOS would let
 * clients time out instead of refusing them. Two other things keep the port free while the listener is closed:
 *
 * <ul>
 *   <li>It is below the ephemeral ports, which a system gives to connections and to listeners on port 0. By default
 *       these begin at 32768 on Linux, and at 49152 on macOS and Windows.
 *   <li>A UDP socket with the same port number is the lock between reservations. It holds across class loaders,
 *       processes and users, and ends with its process.
 * </ul>
 *
 * <p>A program that asks for this very port can still take it. The next bind of the listener then fails and says so.
 */
public final class PortReservation implements Closeable {
    static final int FIRST_PORT = 20_000;
    static final int PORT_COUNT = 10_000;

    private static final int PROBE_TIMEOUT_MS = 500;

    /**
     * Fixed ports of services that a test may start later: RabbitMQ, CockroachDB, Redis Sentinel, MongoDB, and Kafka in
     * common compose files.
     */
    private static final Set<Integer> OF_SERVICES = Set.of(25_672, 26_257, 26_379, 27_017, 29_092, 29_093, 29_094);

    private final DatagramChannel lock;
    private final int port;

    private PortReservation(DatagramChannel lock, int port) {
        this.lock = lock;
        this.port = port;
    }

    /**
     * Reserves a port.
     *
     * @param host the host that the listener will bind
     * @param port the port, or 0 for any free port
     * @throws IOException if the port is in use; the message names it
     */
    public static PortReservation reserve(String host, int port) throws IOException {
        InetAddress address = InetAddress.getByName(host);
        if (port == 0) {
            // A random start keeps the clients of a closed cluster from meeting the next cluster at the same address.
            return reserveFrom(address, ThreadLocalRandom.current().nextInt(PORT_COUNT));
        }
        try {
            InetSocketAddress fixed = new InetSocketAddress(address, port);
            PortReservation reservation = BusyPorts.retry(() -> take(fixed, true));
            try {
                requireNoOtherListener(fixed);
            } catch (IOException e) {
                reservation.close();
                throw e;
            }
            return reservation;
        } catch (IOException e) {
            throw new IOException(
                    "Port [" + new HostPort(host, port) + "] is not available: " + e.getMessage()
                            + ". Is another process listening there?",
                    e);
        }
    }

    /** Reserves the first free port at or after a position in the range, whose end leads to its beginning. */
    static PortReservation reserveFrom(InetAddress host, int position) throws IOException {
        BindException refusal = null;
        for (int tried = 0; tried < PORT_COUNT; tried++) {
            int port = FIRST_PORT + (position + tried) % PORT_COUNT;
            try {
                if (!OF_SERVICES.contains(port)) {
                    return take(new InetSocketAddress(host, port), false);
                }
            } catch (BindException e) {
                refusal = e;
            }
        }
        throw new IOException(
                "No port from " + FIRST_PORT + " to " + (FIRST_PORT + PORT_COUNT - 1) + " is free on ["
                        + host.getHostAddress() + "]. Close the clusters that are no longer used",
                refusal);
    }

    private static PortReservation take(InetSocketAddress address, boolean allowsOldConnections) throws IOException {
        DatagramChannel lock = DatagramChannel.open();
        try {
            lock.bind(address);
            // Connected to itself, the socket receives nothing.
            lock.connect(address);
            probe(address, allowsOldConnections);
            if (!allowsOldConnections) {
                // Windows lets a socket bind beside a listener on all addresses.
                probe(new InetSocketAddress(address.getPort()), false);
            }
            return new PortReservation(lock, address.getPort());
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /**
     * Fails if a TCP socket has the port.
     *
     * @param allowsOldConnections whether connections of an earlier listener may remain, for example in TIME_WAIT. Then
     *     macOS also overlooks a listener on all addresses
     */
    private static void probe(InetSocketAddress address, boolean allowsOldConnections) throws IOException {
        try (SocketChannel socket = SocketChannel.open()) {
            socket.setOption(StandardSocketOptions.SO_REUSEADDR, allowsOldConnections);
            socket.bind(address);
            // A process that this JVM starts just now has a copy of the socket for a moment, beyond the close.
            socket.setOption(StandardSocketOptions.SO_REUSEADDR, true);
        }
    }

    /**
     * Fails if a fixed port on loopback can be bound although a program answers there. macOS and Windows allow that beside a
     * listener on all addresses, which gets the clients whenever the more specific one is closed.
     */
    public static void requireNoOtherListener(InetSocketAddress address) throws IOException {
        if (address.getPort() == 0
                || address.isUnresolved()
                || !address.getAddress().isLoopbackAddress()) {
            return;
        }
        try {
            probe(address, true);
        } catch (BindException e) {
            // The bind of the listener waits for the port, or reports it.
            return;
        }
        if (answers(address, true)) {
            throw new BindException("Address already in use by a listener on all addresses");
        }
    }

    /** @param mayBeClosed whether the listener may be a closed one, which a new process holds for a moment ({@link BusyPorts}) */
    private static boolean answers(InetSocketAddress address, boolean mayBeClosed) throws IOException {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.setSoLinger(true, 0);
            socket.setSoTimeout(PROBE_TIMEOUT_MS);
            try {
                socket.connect(address, PROBE_TIMEOUT_MS);
                if (socket.getLocalPort() == address.getPort()) {
                    // A socket that is given this very port connects to itself.
                    return false;
                }
                socket.getInputStream().read();
            } catch (SocketTimeoutException e) {
                return socket.isConnected();
            } catch (SocketException e) {
                if (!socket.isConnected()) {
                    return false;
                }
            }
        }
        return !mayBeClosed || answers(address, false);
    }

    public int port() {
        return port;
    }

    /** Releases the port. A listener that is bound to it keeps it. */
    @Override
    public void close() throws IOException {
        lock.close();
    }
}
