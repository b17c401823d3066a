package io.tidemark.standalone;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.internal.support.http.HttpGuard;
import io.tidemark.internal.support.waiting.Deadline;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Receives HTTP requests that control the cluster, and answers them in JSON. It runs as long as the process. */
final class ControlServer {
    private static final Logger LOG = LoggerFactory.getLogger(ControlServer.class);
    /** More than one, so that the state can be read while a node starts. */
    private static final int THREADS = 4;

    /** An endless body must not keep a thread. */
    private static final Duration LONGEST_UPLOAD = Duration.ofSeconds(10);

    private static final int SKIP_BYTES = 65_536;

    private static final int OK = 200;
    private static final int INVALID = 400;
    private static final int CONFLICT = 409;
    private static final int FAILED = 500;

    private final HttpServer server;
    private final String host;
    private final HttpGuard guard;
    private final ClusterApi api;
    private final ObjectMapper json = new ObjectMapper();

    private ControlServer(HttpServer server, String host, ClusterApi api) {
        this.server = server;
        this.host = host;
        this.guard = new HttpGuard(host);
        this.api = api;
    }

    /** @throws IOException if the address is not available; the message names it */
    static ControlServer start(String host, int port, ClusterApi api) throws IOException {
        HttpServer http;
        try {
            http = HttpServer.create(new InetSocketAddress(InetAddress.getByName(host), port), 0);
        } catch (IOException e) {
            throw new IOException("cannot receive HTTP requests at [" + host + ":" + port + "]: " + e, e);
        }
        ControlServer server = new ControlServer(http, host, api);
        http.setExecutor(Executors.newFixedThreadPool(THREADS));
        http.createContext("/", server::handle);
        http.start();
        return server;
    }

    /** Returns the address for clients on this machine, or outside of the container that publishes the port. */
    String url() {
        String known = server.getAddress().getAddress().isAnyLocalAddress() ? "localhost" : host;
        String shown = known.contains(":") ? "[" + known + "]" : known;
        return "http://" + shown + ":" + server.getAddress().getPort();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String refusal = guard.refusal(exchange);
            if (refusal != null) {
                send(exchange, HttpGuard.FORBIDDEN, json.writeValueAsBytes(Map.of("error", refusal)));
                return;
            }
            int status;
            Object answer;
            try {
                answer = api.execute(
                        Request.of(exchange.getRequestMethod(), exchange.getRequestURI(), exchange.getRequestBody()));
                status = OK;
            } catch (RequestException e) {
                status = e.status();
                answer = error(e);
            } catch (UnsupportedByBackendException e) {
                status = INVALID;
                answer = error(e);
            } catch (IllegalStateException e) {
                status = CONFLICT;
                answer = error(e);
            } catch (RuntimeException e) {
                LOG.warn("Could not execute {} {}", exchange.getRequestMethod(), exchange.getRequestURI(), e);
                status = FAILED;
                answer = error(e);
            }
            send(exchange, status, json.writeValueAsBytes(answer));
        }
    }

    private static Map<String, String> error(RuntimeException e) {
        return Map.of("error", e.getMessage() == null ? e.toString() : e.getMessage());
    }

    /** A socket that is closed with unread bytes is reset, and its client loses the response. */
    private static void skipRest(InputStream body) throws IOException {
        Deadline end = Deadline.after(LONGEST_UPLOAD);
        byte[] skipped = new byte[SKIP_BYTES];
        int count = 0;
        while (count >= 0 && !end.hasPassed()) {
            count = body.read(skipped);
        }
    }

    private static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
        skipRest(exchange.getRequestBody());
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(status, body.length);
        try (OutputStream out = exchange.getResponseBody()) {
            out.write(body);
        }
    }
}
