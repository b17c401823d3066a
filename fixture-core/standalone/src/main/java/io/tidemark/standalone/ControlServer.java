package io.tidemark.standalone;

import com.sun.net.httpserver.HttpExchange;
import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.types.HostPort;
import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.internal.support.http.GuardedServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Receives HTTP requests that control the cluster, and answers them in JSON. It runs as long as the process. */
final class ControlServer {
    private static final Logger LOG = LoggerFactory.getLogger(ControlServer.class);
    /** More than one, so that the state can be read while a node starts. */
    private static final int THREADS = 4;

    private static final int OK = 200;
    private static final int INVALID = 400;
    private static final int FORBIDDEN = 403;
    private static final int CONFLICT = 409;
    private static final int FAILED = 500;

    private final ClusterApi api;

    private ControlServer(ClusterApi api) {
        this.api = api;
    }

    /**
     * Starts the server and returns its URL.
     *
     * @throws IOException if the address is not available; the message names it
     */
    static String start(String host, int port, ClusterApi api) throws IOException {
        GuardedServer http;
        try {
            http = new GuardedServer(
                    "control", host, port, null, threads -> Executors.newFixedThreadPool(THREADS, threads));
        } catch (IOException e) {
            throw new IOException("cannot receive HTTP requests at [" + new HostPort(host, port) + "]: " + e, e);
        }
        ControlServer server = new ControlServer(api);
        http.start(
                Map.of("/", server::handle),
                (exchange, reason) -> server.send(exchange, FORBIDDEN, Map.of("error", reason)));
        return http.url();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try {
            Request request =
                    Request.of(exchange.getRequestMethod(), exchange.getRequestURI(), exchange.getRequestBody());
            send(exchange, OK, api.execute(request));
        } catch (RequestException e) {
            send(exchange, e.status(), error(e));
        } catch (UnsupportedByBackendException e) {
            send(exchange, INVALID, error(e));
        } catch (IllegalStateException e) {
            send(exchange, CONFLICT, error(e));
        } catch (RuntimeException e) {
            LOG.warn("Could not execute {} {}", exchange.getRequestMethod(), exchange.getRequestURI(), e);
            send(exchange, FAILED, error(e));
        }
    }

    private static Map<String, String> error(RuntimeException e) {
        return Map.of("error", e.getMessage() == null ? e.toString() : e.getMessage());
    }

    private void send(HttpExchange exchange, int status, Object answer) throws IOException {
        GuardedServer.send(
                exchange,
                status,
                "application/json",
                JsonValue.of(answer).toString().getBytes(StandardCharsets.UTF_8));
    }
}
