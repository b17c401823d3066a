package io.tidemark.internal.explain.livepage;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.tidemark.ClusterPage;
import io.tidemark.internal.support.html.Html;
import io.tidemark.internal.support.http.HttpGuard;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Serves a live page on the loopback address. Every path begins with a random token. Thread-safe. */
final class PageServer implements ClusterPage {
    static final String NAME = "live page";

    private static final String LOOPBACK = "127.0.0.1";
    private static final String POLICY = "default-src 'none'; script-src 'self'; connect-src 'self'; img-src data:;"
            + " style-src 'self' 'unsafe-inline'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
    private static final int TOKEN_BYTES = 16;
    private static final int THREADS = 12;
    private static final int STOP_SECONDS = 2;

    private final HttpServer server;
    private final HttpGuard guard = new HttpGuard();
    private final LivePage page;
    private final String root;
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private final ExecutorService threads;

    private record Answer(int status, String type, String text) {
        static Answer of(String type, String text) {
            return new Answer(HttpURLConnection.HTTP_OK, type, text);
        }

        static Answer error(int status, String text) {
            return new Answer(status, "plain", text);
        }
    }

    private PageServer(HttpServer server, LivePage page) {
        byte[] token = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(token);
        this.server = server;
        this.page = page;
        this.root = "/" + HexFormat.of().formatHex(token) + "/";
        String threadName = "tidemark-page-" + server.getAddress().getPort();
        this.threads = Executors.newFixedThreadPool(THREADS, task -> new Thread(task, threadName));
    }

    static PageServer start(LivePage page) {
        try {
            HttpServer http = HttpServer.create(new InetSocketAddress(InetAddress.getByName(LOOPBACK), 0), 0);
            PageServer started = new PageServer(http, page);
            http.setExecutor(started.threads);
            http.createContext("/", started::handle);
            http.start();
            return started;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot serve the live page at " + LOOPBACK + ": " + e.getMessage(), e);
        }
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public URI address() {
        return URI.create("http://" + LOOPBACK + ":" + server.getAddress().getPort() + root);
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String refusal = hasToken(exchange)
                    ? guard.refusal(exchange)
                    : "Open the whole address that Tidemark has printed, with its token.";
            Answer answer = refusal == null ? answer(exchange) : Answer.error(HttpGuard.FORBIDDEN, refusal);
            Headers headers = exchange.getResponseHeaders();
            headers.set("Content-Type", "text/" + answer.type() + "; charset=utf-8");
            headers.set("Content-Security-Policy", POLICY);
            headers.set("X-Content-Type-Options", "nosniff");
            headers.set("Referrer-Policy", "no-referrer");
            headers.set("Cache-Control", "no-store");
            byte[] body = answer.text().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(answer.status(), body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private boolean hasToken(HttpExchange exchange) {
        byte[] path = exchange.getRequestURI().getRawPath().getBytes(StandardCharsets.UTF_8);
        return MessageDigest.isEqual(root.getBytes(StandardCharsets.UTF_8), Arrays.copyOf(path, root.length()));
    }

    private Answer answer(HttpExchange exchange) {
        URI uri = exchange.getRequestURI();
        String request = exchange.getRequestMethod() + " /" + uri.getRawPath().substring(root.length());
        try {
            return switch (request) {
                case "GET /" -> Answer.of("html", LivePage.frame());
                case "GET /page.js" -> Answer.of("javascript", Html.resource(PageServer.class, "page.js"));
                case "GET /page.css" -> Answer.of("css", Html.resource(PageServer.class, "page.css"));
                case "GET /view" -> Answer.of("html", page.view(parameter(uri, "partition")));
                case "POST /press" -> {
                    page.press(parameter(uri, "cluster"), parameter(uri, "partition"), parameter(uri, "button"));
                    yield Answer.of("plain", "done");
                }
                default -> Answer.error(HttpURLConnection.HTTP_NOT_FOUND, "The live page has no [" + request + "].");
            };
        } catch (RuntimeException e) {
            return Answer.error(
                    HttpURLConnection.HTTP_CONFLICT, Objects.requireNonNullElse(e.getMessage(), e.toString()));
        }
    }

    /** Returns a parameter of the query; an empty text if it is missing. */
    private static String parameter(URI uri, String name) {
        return Arrays.stream(Objects.requireNonNullElse(uri.getRawQuery(), "").split("&", -1))
                .filter(pair -> pair.startsWith(name + "="))
                .map(pair -> URLDecoder.decode(pair.substring(name.length() + 1), StandardCharsets.UTF_8))
                .findFirst()
                .orElse("");
    }

    @Override
    public void close() {
        if (isClosed.getAndSet(true)) {
            return;
        }
        server.stop(0);
        threads.shutdown();
        try {
            if (!threads.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
                // A button still waits for a node, at most until the cluster has stopped it.
                threads.shutdownNow();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            page.close();
        }
    }
}
