package io.tidemark.internal.content.security;

import com.sun.net.httpserver.HttpExchange;
import io.tidemark.broker.text.JsonValue.JsonObject;
import io.tidemark.internal.support.http.GuardedServer;
import io.tidemark.internal.support.http.Parameters;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Executors;
import java.util.function.BiPredicate;

/**
 * The OAuth server of one cluster. Clients get signed tokens from it with their name and password, as from a real
 * identity provider, and brokers get the key with which to check them. Thread-safe.
 *
 * <p>Clients since 4.0 connect only to addresses in the system property {@value #ALLOWED_URLS}. The server adds its own
 * address when it starts, and removes it at the end.
 */
final class TokenServer implements AutoCloseable {
    static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";

    private static final String TOKEN_PATH = "/token";
    private static final String KEYS_PATH = "/keys";
    private static final int OK = 200;
    private static final int BAD_REQUEST = 400;
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int TOO_LARGE = 413;
    private static final int UNAVAILABLE = 503;
    private static final int MAX_BODY_BYTES = 64 * 1024;

    private final GuardedServer server;
    private final TokenIssuer issuer;
    private final BiPredicate<String, String> isPassword;
    private volatile boolean isIssuing = true;

    private TokenServer(GuardedServer server, BiPredicate<String, String> isPassword) {
        this.server = server;
        this.isPassword = isPassword;
        this.issuer = TokenIssuer.create("http://localhost:" + server.port());
    }

    /** @param isPassword returns true for a user and the right password */
    static TokenServer start(BiPredicate<String, String> isPassword) {
        try {
            GuardedServer http =
                    new GuardedServer("oauth", GuardedServer.LOOPBACK, 0, null, Executors::newSingleThreadExecutor);
            TokenServer server = new TokenServer(http, isPassword);
            http.start(
                    Map.of(
                            TOKEN_PATH,
                            server::onTokenRequest,
                            KEYS_PATH,
                            exchange -> answer(exchange, OK, server.issuer.keySet())),
                    (exchange, reason) -> refuse(exchange, FORBIDDEN, reason));
            System.getProperties().merge(ALLOWED_URLS, server.tokenUrl(), (urls, added) -> urls + "," + added);
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot start the OAuth server of the cluster", e);
        }
    }

    /** Sets whether requests for tokens are answered with one, or with the status 503. */
    void issueTokens(boolean isIssued) {
        isIssuing = isIssued;
    }

    /** Returns the issuer's name, which is in the claim {@code iss} of all tokens. */
    String issuer() {
        return issuer.name();
    }

    String tokenUrl() {
        return issuer() + TOKEN_PATH;
    }

    String keysUrl() {
        return issuer() + KEYS_PATH;
    }

    /** Issues a token to a client that proves its name by a password (RFC 6749, section 4.4). */
    private void onTokenRequest(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readNBytes(MAX_BODY_BYTES + 1);
        if (body.length > MAX_BODY_BYTES) {
            refuse(exchange, TOO_LARGE, "The request has more than " + MAX_BODY_BYTES + " bytes");
            return;
        }
        Map<String, String> form;
        try {
            form = Parameters.last(new String(body, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            refuse(exchange, BAD_REQUEST, "The form has a % without two hexadecimal digits; write it as %25");
            return;
        }
        String[] login = login(exchange, form);
        if (!isIssuing) {
            answer(exchange, UNAVAILABLE, error("temporarily_unavailable"));
        } else if (!"client_credentials".equals(form.get("grant_type"))) {
            answer(exchange, BAD_REQUEST, error("unsupported_grant_type"));
        } else if (!isPassword.test(login[0], login[1])) {
            answer(exchange, UNAUTHORIZED, error("invalid_client"));
        } else {
            String token = issuer.issue(login[0], form.getOrDefault("scope", ""), System.currentTimeMillis());
            answer(
                    exchange,
                    OK,
                    JsonObject.EMPTY
                            .with("access_token", token)
                            .with("token_type", "Bearer")
                            .with("expires_in", TokenIssuer.LIFETIME_SECONDS));
        }
    }

    /** Returns the name and the password, which are in a header or in the form. */
    private static String[] login(HttpExchange exchange, Map<String, String> form) {
        String header = exchange.getRequestHeaders().getFirst("Authorization");
        if (header == null || !header.startsWith("Basic ")) {
            return new String[] {form.getOrDefault("client_id", ""), form.getOrDefault("client_secret", "")};
        }
        try {
            String login = new String(
                    Base64.getDecoder()
                            .decode(header.substring("Basic ".length()).trim()),
                    StandardCharsets.UTF_8);
            int colon = login.indexOf(':');
            return colon < 0
                    ? new String[] {login, ""}
                    : new String[] {login.substring(0, colon), login.substring(colon + 1)};
        } catch (IllegalArgumentException e) {
            return new String[] {"", ""};
        }
    }

    /** Answers with an error whose description has only the characters that RFC 6749 allows in it. */
    private static void refuse(HttpExchange exchange, int status, String why) throws IOException {
        String description = why.replaceAll("[^ -~]|[\"\\\\]", "?");
        answer(exchange, status, error("invalid_request").with("error_description", description));
    }

    private static JsonObject error(String code) {
        return JsonObject.EMPTY.with("error", code);
    }

    /** @param json a JSON value, or the text of one */
    private static void answer(HttpExchange exchange, int status, Object json) throws IOException {
        GuardedServer.send(exchange, status, "application/json", json.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Stops the server and removes its address from the system property. */
    @Override
    public void close() {
        Properties properties = System.getProperties();
        properties.computeIfPresent(ALLOWED_URLS, (name, urls) -> {
            String others = without(String.valueOf(urls), tokenUrl());
            return others.isEmpty() ? null : others;
        });
        server.close();
    }

    private static String without(String urls, String removed) {
        StringBuilder others = new StringBuilder();
        for (String url : urls.split(",")) {
            if (!url.equals(removed)) {
                others.append(others.length() == 0 ? "" : ",").append(url);
            }
        }
        return others.toString();
    }
}
