package io.tidemark.registry.internal.http;

import com.sun.net.httpserver.HttpExchange;
import io.tidemark.broker.text.JsonValue.JsonObject;
import io.tidemark.internal.support.http.GuardedServer;
import io.tidemark.registry.internal.store.SchemaStore;
import io.tidemark.registry.schema.RegistryError;
import io.tidemark.registry.schema.RegistryException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the REST APIs on one port, which it keeps until it is closed. */
public final class RegistryServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RegistryServer.class);
    private static final int SMALL_BODY_BYTES = 128 * 1024;
    private static final int MOST_REFUSALS = 10;
    private static final int MOST_REFUSAL_CHARS = 500;
    private static final int OK = 200;

    /** The first segment of the paths with which assertions read schemas. Faults are meant for the application only. */
    static final String OF_ASSERTIONS = "tidemark-assertions";

    private final Routes routes = new Routes();
    private final List<HttpFault> faults = new CopyOnWriteArrayList<>();
    private final Deque<String> refusals = new ArrayDeque<>();

    /** The trees of a large body take many times its size, so only one request at a time builds them. */
    private final Object largeBodyLock = new Object();

    private final Login login;
    private final boolean usesPlain409;
    private final GuardedServer server;
    private volatile boolean hasApicurioClients;

    /**
     * @param usesPlain409 true to report an incompatible schema with the code 409 instead of 40901
     * @param tls null for plain HTTP
     */
    public RegistryServer(
            InetSocketAddress address,
            SchemaStore store,
            String clusterId,
            boolean usesPlain409,
            Login login,
            @Nullable SSLContext tls) {
        this.login = login;
        this.usesPlain409 = usesPlain409;
        new ConfluentApi(store).addTo(routes);
        new SettingsApi(store, clusterId, usesPlain409).addTo(routes);
        new ApicurioApi(store).addTo(routes);
        try {
            server = new GuardedServer(
                    "schema-registry", address.getHostString(), address.getPort(), tls, RegistryServer::daemons);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "The schema registry cannot listen at [" + address + "]: " + e.getMessage(), e);
        }
        server.start(Map.of("/", this::handle), (exchange, reason) -> deny(exchange, Denial.forbidden(reason)));
    }

    /** Returns a pool of daemon threads, because Spring closes its clusters only when the JVM exits. */
    private static ExecutorService daemons(ThreadFactory threads) {
        return Executors.newCachedThreadPool(task -> {
            Thread thread = threads.newThread(task);
            thread.setDaemon(true);
            return thread;
        });
    }

    public String url() {
        return server.url();
    }

    public String apicurioUrl() {
        return url() + ApicurioApi.ROOT;
    }

    /** Returns the addresses at which no fault applies. */
    public Map<String, String> readerConfig() {
        String root = url() + "/" + OF_ASSERTIONS;
        return Map.of("schema.registry.url", root, "apicurio.registry.url", root + ApicurioApi.ROOT);
    }

    public void add(HttpFault fault) {
        faults.add(fault);
    }

    public void remove(HttpFault fault) {
        faults.remove(fault);
    }

    /** Returns the last requests that have failed, each with its error. */
    public synchronized List<String> refusals() {
        return List.copyOf(refusals);
    }

    /** Returns whether a client has called Apicurio's API. */
    public boolean hasApicurioClients() {
        return hasApicurioClients;
    }

    /** Forgets the requests so far. */
    public synchronized void reset() {
        hasApicurioClients = false;
        refusals.clear();
    }

    private synchronized void remember(HttpExchange exchange, int code, RuntimeException e) {
        String refusal =
                exchange.getRequestMethod() + " " + exchange.getRequestURI() + " with " + code + ": " + e.getMessage();
        refusals.addLast(refusal.substring(0, Math.min(refusal.length(), MOST_REFUSAL_CHARS)));
        if (refusals.size() > MOST_REFUSALS) {
            refusals.removeFirst();
        }
    }

    private void handle(HttpExchange exchange) throws IOException {
        try {
            byte[] body = RequestBody.read(exchange);
            if (!exchange.getRequestURI().getPath().startsWith("/" + OF_ASSERTIONS + "/")) {
                for (HttpFault fault : faults) {
                    fault.beforeRequest();
                }
            }
            login.check(exchange.getRequestHeaders().getFirst("Authorization"));
            if (isApicurio(exchange)) {
                hasApicurioClients = true;
            }
            send(exchange, OK, answer(exchange, body));
        } catch (Denial e) {
            deny(exchange, e);
        } catch (RegistryException e) {
            refuse(exchange, e);
        } catch (RuntimeException | StackOverflowError e) {
            LOG.warn(
                    "The schema registry could not answer {} {}",
                    exchange.getRequestMethod(),
                    exchange.getRequestURI(),
                    e);
            refuse(exchange, RegistryError.INTERNAL.exception("The schema registry has failed", e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private String answer(HttpExchange exchange, byte[] body) {
        Supplier<String> answer = () -> routes.answer(
                RestCall.of(exchange.getRequestMethod(), exchange.getRequestURI(), RequestBody.text(exchange, body)));
        if (body.length <= SMALL_BODY_BYTES) {
            return answer.get();
        }
        synchronized (largeBodyLock) {
            return answer.get();
        }
    }

    private void deny(HttpExchange exchange, Denial e) throws IOException {
        boolean isForbidden = e.status() == HttpURLConnection.HTTP_FORBIDDEN;
        if (!isForbidden) {
            String scheme = login.scheme().isEmpty() ? "Basic" : login.scheme();
            exchange.getResponseHeaders().set("WWW-Authenticate", scheme + " realm=\"SchemaRegistry\"");
        }
        remember(exchange, e.code(), e);
        String name = isForbidden ? "ForbiddenException" : "NotAuthorizedException";
        send(
                exchange,
                e.status(),
                isApicurio(exchange) ? ApicurioApi.problem(e.status(), name, e).toString() : error(e.code(), e));
    }

    private void refuse(HttpExchange exchange, RegistryException e) throws IOException {
        int code = usesPlain409 && e.error() == RegistryError.INCOMPATIBLE
                ? e.error().status()
                : e.error().code();
        remember(exchange, code, e);
        if (isApicurio(exchange)) {
            send(exchange, ApicurioApi.status(e), ApicurioApi.problem(e).toString());
        } else {
            send(exchange, e.error().status(), error(code, e));
        }
    }

    private static String error(int code, RuntimeException e) {
        return JsonObject.EMPTY
                .with("error_code", code)
                .with("message", e.getMessage())
                .toString();
    }

    private static boolean isApicurio(HttpExchange exchange) {
        String path = exchange.getRequestURI().getPath();
        return path.startsWith("/apis/registry/") || path.startsWith("/" + OF_ASSERTIONS + "/apis/registry/");
    }

    private static void send(HttpExchange exchange, int status, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        boolean isPlain = isApicurio(exchange)
                || "application/json".equals(exchange.getRequestHeaders().getFirst("Accept"));
        String type = isPlain ? "application/json" : "application/vnd.schemaregistry.v1+json";
        GuardedServer.send(exchange, status, type, body);
    }

    @Override
    public void close() {
        server.close();
    }
}
