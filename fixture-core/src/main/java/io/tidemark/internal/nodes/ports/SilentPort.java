package io.tidemark.internal.nodes.ports;

import io.tidemark.broker.network.BusyPorts;
import io.tidemark.broker.time.Threads;
import io.tidemark.internal.content.layout.DeclaredListener;
import io.tidemark.internal.support.failures.Closing;
import io.tidemark.internal.support.waiting.Wait;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A loopback port at which a connect gets no answer. Its listener never accepts and its backlog is full, so the system drops
 * each further SYN.
 */
public final class SilentPort implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SilentPort.class);
    private static final int MOST_FILLERS = 256;
    private static final long PROBE_MS = 50;
    private static final long PATIENCE_MS = 5_000;
    private static final long FIRST_LOOKS_MS = 50;

    /** A look costs the system milliseconds, and only the first attempt decides whether a test fails. */
    private static final long LATER_LOOKS_MS = 500;

    private final ServerSocket server;
    private final int port;
    private final List<SocketChannel> fillers = new ArrayList<>();
    private final Set<Integer> attempts = ConcurrentHashMap.newKeySet();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread watcher;

    private SilentPort(int port) throws IOException {
        this.server =
                BusyPorts.retry(() -> new ServerSocket(port, 1, InetAddress.getByName(DeclaredListener.LOOPBACK)));
        this.port = server.getLocalPort();
        this.watcher = new Thread(this::watch, "tidemark-silent-port-" + this.port);
        watcher.setDaemon(true);
    }

    /** @throws UnsupportedOperationException if the system is known to answer every connect */
    public static void requireSupport() {
        // No probe would tell, because Windows may repeat a refused connect for seconds.
        if (System.getProperty("os.name", "").startsWith("Windows")) {
            throw new UnsupportedOperationException(
                    "Windows refuses the connects that a listener has no room for, and only its firewall can drop them");
        }
    }

    /**
     * Returns when a connect was seen to get no answer.
     *
     * @throws IOException if the port is in use
     * @throws UnsupportedOperationException if the system answers, or does not show the attempts
     */
    public static SilentPort open(int port) throws IOException {
        SilentPort opened = new SilentPort(port);
        try {
            opened.fill();
        } catch (RuntimeException e) {
            opened.close();
            throw e;
        }
        opened.watcher.start();
        return opened;
    }

    private void fill() {
        try {
            while (fillers.size() < MOST_FILLERS) {
                SocketChannel filler = SocketChannel.open();
                fillers.add(filler);
                filler.configureBlocking(false);
                filler.bind(new InetSocketAddress(server.getInetAddress(), 0));
                filler.connect(server.getLocalSocketAddress());
                if (!Wait.upTo(PROBE_MS, "a connect").until(() -> isConnected(filler))) {
                    int source = filler.socket().getLocalPort();
                    if (!Wait.upTo(PATIENCE_MS, "the table of sockets")
                            .until(() -> isConnected(filler) || pending().contains(source))) {
                        throw new UnsupportedOperationException("neither /proc/net/tcp nor netstat shows a connect that"
                                + " waits, so no test could know whether the fault has had an effect");
                    }
                    if (!isConnected(filler)) {
                        filler.close();
                        return;
                    }
                }
            }
        } catch (IOException e) {
            throw refusal(e);
        }
        throw new UnsupportedOperationException("this system accepts connects beyond the backlog of a listener");
    }

    private static boolean isConnected(SocketChannel filler) {
        try {
            return filler.finishConnect();
        } catch (IOException e) {
            throw refusal(e);
        }
    }

    private static UnsupportedOperationException refusal(IOException e) {
        return new UnsupportedOperationException("this system answers a connect to a full backlog: " + e, e);
    }

    private Set<Integer> pending() {
        try {
            return PendingConnects.to(port);
        } catch (IOException e) {
            LOG.debug("Cannot read the table of sockets", e);
            return Set.of();
        }
    }

    private void watch() {
        try {
            while (!closed.await(attempts.isEmpty() ? FIRST_LOOKS_MS : LATER_LOOKS_MS, TimeUnit.MILLISECONDS)) {
                attempts.addAll(pending());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    public int port() {
        return port;
    }

    /** Returns how many connects were seen waiting. One that gives up between two looks is missed. */
    public int attempts() {
        return attempts.size();
    }

    @Override
    public void close() {
        if (watcher.isAlive()) {
            attempts.addAll(pending());
        }
        closed.countDown();
        Threads.joinUninterruptibly(watcher);
        Closing closing = new Closing();
        closing.run(server);
        fillers.forEach(closing::run);
        closing.rethrow("close port " + port);
    }
}
