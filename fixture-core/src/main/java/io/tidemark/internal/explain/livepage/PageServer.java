package io.tidemark.internal.explain.livepage;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import io.tidemark.ClusterPage;
import io.tidemark.internal.support.html.Html;
import io.tidemark.internal.support.http.GuardedServer;
import io.tidemark.internal.support.http.Parameters;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;

/** Serves a live page on the loopback address. Every path begins with a random token. Thread-safe. */
final class PageServer implements ClusterPage {
    static final String NAME = "live page";

    private static final String NO_TOKEN = "Open the whole address that Tidemark has printed, with its token.";
    private static final String POLICY = "default-src 'none'; script-src 'self'; connect-src 'self'; img-src data:;"
            + " style-src 'self' 'unsafe-inline'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
    private static final int TOKEN_BYTES = 16;
    private static final int THREADS = 12;

    /** How long the close waits for a button. A button may wait for a node until the cluster has stopped that node. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final GuardedServer server;
    private final LivePage page;
    private final String root;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    private record Answer(int status, String type, String text) {
        static Answer of(String type, String text) {
            return new Answer(HttpURLConnection.HTTP_OK, type, text);
        }

        static Answer error(int status, String text) {
            return new Answer(status, "plain", text);
        }
    }

    private PageServer(GuardedServer server, LivePage page) {
        byte[] token = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(token);
        this.server = server;
        this.page = page;
        this.root = "/" + HexFormat.of().formatHex(token) + "/";
    }

    static PageServer start(LivePage page) {
        try {
            GuardedServer http = new GuardedServer(
                    "page", GuardedServer.LOOPBACK, 0, null, threads -> Executors.newFixedThreadPool(THREADS, threads));
            PageServer started = new PageServer(http, page);
            http.start(Map.of("/", started::handle), started::refuse);
            return started;
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "Cannot serve the live page at " + GuardedServer.LOOPBACK + ": " + e.getMessage(), e);
        }
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public URI address() {
        return URI.create(server.url() + root);
    }

    private void handle(HttpExchange exchange) throws IOException {
        send(
                exchange,
                hasToken(exchange) ? answer(exchange) : Answer.error(HttpURLConnection.HTTP_FORBIDDEN, NO_TOKEN));
    }

    private void refuse(HttpExchange exchange, String reason) throws IOException {
        send(exchange, Answer.error(HttpURLConnection.HTTP_FORBIDDEN, hasToken(exchange) ? reason : NO_TOKEN));
    }

    private static void send(HttpExchange exchange, Answer answer) throws IOException {
        Headers headers = exchange.getResponseHeaders();
        headers.set("Content-Security-Policy", POLICY);
        headers.set("X-Content-Type-Options", "nosniff");
        headers.set("Referrer-Policy", "no-referrer");
        headers.set("Cache-Control", "no-store");
        byte[] body = answer.text().getBytes(StandardCharsets.UTF_8);
        GuardedServer.send(exchange, answer.status(), "text/" + answer.type() + "; charset=utf-8", body);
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
        return Parameters.last(uri.getRawQuery()).getOrDefault(name, "");
    }

    @Override
    public void beforeReset() {
        page.cancelPresses();
    }

    @Override
    public void close() {
        if (!isClosed.getAndSet(true)) {
            page.cancelPresses();
            server.closeWithin(CLOSE_TIMEOUT);
            page.close();
        }
    }
}
