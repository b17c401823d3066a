package io.tidemark.internal.nodes.ports;

import io.tidemark.broker.network.BusyPorts;
import io.tidemark.broker.time.Threads;
import io.tidemark.internal.content.layout.DeclaredListener;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes the connections to a port of the loopback address on to another address, byte for byte. */
public final class PortRelay implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(PortRelay.class);
    private static final int CONNECT_TIMEOUT_MS = 10_000;
    private static final int BACKLOG = 1024;

    private final ServerSocket server;
    private final Supplier<InetSocketAddress> targets;
    private final Thread acceptor;
    private final Map<Connection, Thread> connections = new ConcurrentHashMap<>();

    private record Connection(Socket client, Socket node) {
        void close() {
            closeQuietly(client);
            closeQuietly(node);
        }
    }

    /**
     * @param targets is asked once for each connection
     * @throws IOException if the port is in use
     */
    public PortRelay(int port, Supplier<InetSocketAddress> targets) throws IOException {
        this.server = BusyPorts.retry(
                () -> new ServerSocket(port, BACKLOG, InetAddress.getByName(DeclaredListener.LOOPBACK)));
        this.targets = targets;
        this.acceptor = thread(this::acceptAll);
        acceptor.start();
    }

    private Thread thread(Runnable task) {
        Thread thread = new Thread(task, "tidemark-relay-" + server.getLocalPort());
        thread.setDaemon(true);
        return thread;
    }

    private void acceptAll() {
        try (server) {
            while (true) {
                Connection connection = new Connection(server.accept(), new Socket(Proxy.NO_PROXY));
                Thread serving = thread(() -> serve(connection));
                connections.put(connection, serving);
                serving.start();
            }
        } catch (IOException e) {
            LOG.debug("The relay at port {} has ended", server.getLocalPort(), e);
        }
    }

    private void serve(Connection connection) {
        try {
            connection.node().connect(targets.get(), CONNECT_TIMEOUT_MS);
            Thread answers = thread(() -> pass(connection.node(), connection.client(), connection));
            answers.start();
            pass(connection.client(), connection.node(), connection);
            Threads.joinUninterruptibly(answers);
        } catch (IOException e) {
            LOG.debug("The relay at port {} cannot connect", server.getLocalPort(), e);
        } finally {
            connection.close();
            connections.remove(connection);
        }
    }

    private static void pass(Socket from, Socket to, Connection connection) {
        try {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
            to.shutdownOutput();
        } catch (IOException e) {
            connection.close();
        }
    }

    private static void closeQuietly(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("Cannot close {}", socket, e);
        }
    }

    /** Closes all connections. On return the port refuses new ones. */
    @Override
    public void close() {
        closeQuietly(server);
        Threads.joinUninterruptibly(acceptor);
        connections.forEach((connection, serving) -> {
            connection.close();
            Threads.joinUninterruptibly(serving);
        });
    }
}
