package io.tidemark.internal.support.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.tidemark.broker.network.BusyPorts;
import io.tidemark.broker.network.PortReservation;
import io.tidemark.broker.types.HostPort;
import io.tidemark.internal.support.waiting.Deadline;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the JDK's HTTP server, and passes to its routes only the requests that {@link HttpGuard} allows. Thread-safe. */
public final class GuardedServer implements AutoCloseable {
    public static final String LOOPBACK = "127.0.0.1";

    private static final Logger LOG = LoggerFactory.getLogger(GuardedServer.class);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration MAX_UPLOAD_TIME = Duration.ofSeconds(10);
    private static final int SKIP_BYTES = 8_192;

    /** Answers a request that the guard has refused with the status 403, in the server's format for errors. */
    @FunctionalInterface
    public interface Refusal {
        void send(HttpExchange exchange, String reason) throws IOException;
    }

    private final HttpServer server;
    private final HttpGuard guard;
    private final ExecutorService threads;
    private final String url;

    /**
     * Binds the port. If it is in use, waits a moment, because an earlier server may have closed it just now.
     *
     * @param name the threads are called {@code tidemark-<name>-<port>}
     * @param port 0 for a free one
     * @param tls null for plain HTTP
     * @param pool creates the pool for the requests. If it has daemon threads, all threads of the server are such.
     */
    public GuardedServer(
            String name, String host, int port, @Nullable SSLContext tls, Function<ThreadFactory, ExecutorService> pool)
            throws IOException {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getByName(host), port);
        guard = new HttpGuard(host);
        server = bind(tls == null ? HttpServer.create() : https(tls), address);
        String threadName = "tidemark-" + name + "-" + port();
        threads = pool.apply(task -> new Thread(task, threadName));
        server.setExecutor(threads);
        String shown = address.getAddress().isAnyLocalAddress() ? "localhost" : host;
        url = (tls == null ? "http://" : "https://") + new HostPort(shown, port());
    }

    private static HttpServer https(SSLContext tls) throws IOException {
        HttpsServer server = HttpsServer.create();
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        return server;
    }

    private static HttpServer bind(HttpServer server, InetSocketAddress address) throws IOException {
        try {
            PortReservation.requireNoOtherListener(address);
            return BusyPorts.retry(() -> {
                server.bind(address, 0);
                return server;
            });
        } catch (IOException | RuntimeException e) {
            server.stop(0);
            throw e;
        }
    }

    /** Starts to answer requests. The key of a route is the beginning of its paths. */
    public void start(Map<String, HttpHandler> routes, Refusal refusal) {
        routes.forEach((path, route) -> server.createContext(path, exchange -> {
            try (exchange) {
                String reason = guard.refusal(exchange);
                if (reason == null) {
                    route.handle(exchange);
                } else {
                    refusal.send(exchange, reason);
                }
            }
        }));
        // The server's own thread inherits the daemon flag of the thread that starts it.
        CompletableFuture.runAsync(server::start, threads).join();
    }

    public int port() {
        return server.getAddress().getPort();
    }

    /** Returns the address for clients on this machine, or outside of a container that publishes the port. It has no path. */
    public String url() {
        return url;
    }

    /**
     * Sends a response. Skips the rest of the request first, because a socket that is closed with unread bytes is reset, and
     * its client loses the response. A deadline keeps an endless body from holding a thread.
     */
    public static void send(HttpExchange exchange, int status, String contentType, byte[] body) throws IOException {
        Deadline end = Deadline.after(MAX_UPLOAD_TIME);
        byte[] skipped = new byte[SKIP_BYTES];
        int count = 0;
        while (count >= 0 && !end.hasPassed()) {
            count = exchange.getRequestBody().read(skipped);
        }
        exchange.getResponseHeaders().set("Content-Type", contentType);
        // The JDK's server writes headers and body separately. On a reused connection, Nagle's algorithm adds 40 ms.
        exchange.getResponseHeaders().set("Connection", "close");
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }

    /** Closes the port and all connections, interrupts the running requests, and waits for their end. */
    @Override
    public void close() {
        if (stopListening()) {
            threads.shutdownNow();
            if (outlastsWait(CLOSE_TIMEOUT)) {
                LOG.warn("A request to {} still runs after its server was closed", url);
            }
        }
    }

    /** Closes the port and all connections, lets the running requests finish, and interrupts those that take too long. */
    public void closeWithin(Duration timeout) {
        if (stopListening() && outlastsWait(timeout)) {
            threads.shutdownNow();
        }
    }

    /** Returns false if the server was already closed. */
    private synchronized boolean stopListening() {
        if (threads.isShutdown()) {
            return false;
        }
        server.stop(0);
        threads.shutdown();
        return true;
    }

    /** Returns true if a request still runs after the timeout. An interrupt ends the wait, and is kept for the caller. */
    private boolean outlastsWait(Duration timeout) {
        try {
            return !threads.awaitTermination(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
