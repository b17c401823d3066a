package io.tidemark.spring.internal;

import io.tidemark.broker.types.HostPort;
import io.tidemark.chaos.internal.frameworks.InstanceContext;
import io.tidemark.chaos.internal.frameworks.ServiceUrls;
import java.net.InetSocketAddress;
import java.net.URL;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reroutes the addresses of other services than Kafka for one context, none of them twice. Thread-safe. */
public final class ServiceRoutes {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceRoutes.class);
    private static final Pattern URL =
            Pattern.compile("(?<before>(?<scheme>[\\w+.-]+)://(?:[^/?#]*@)?|)(?<hosts>[^/?#;]+)(?<after>.*)");
    private static final Pattern NEXT_URL = Pattern.compile(",\\s*(?=[\\w+.-]+://)");
    private static final Pattern HOST = Pattern.compile("(\\[[^]]+]|[\\w.-]+)(?::(\\d{1,5}))?");
    private static final Map<String, Integer> DEFAULT_PORTS = Map.of(
            "http", 80, "https", 443, "ws", 80, "wss", 443, "redis", 6379, "rediss", 6379, "amqp", 5672, "amqps", 5671,
            "mongodb", 27017, "bolt", 7687);

    private final Router router;
    private final boolean findsServices;
    private final InstanceContext outside;
    private final Set<String> finalAddresses = ConcurrentHashMap.newKeySet();
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    /** See {@code Pipeline.Instance.addressOf}. */
    @FunctionalInterface
    public interface Router {
        InetSocketAddress addressOf(String name, String host, int port);
    }

    /** @param findsServices true if embedded databases and local HTTP services are rerouted too */
    ServiceRoutes(Router router, boolean findsServices, InstanceContext outside) {
        this.outside = outside;
        this.findsServices = findsServices;
        this.router = router;
    }

    /** Leaves these addresses as they are. */
    void keep(Set<String> direct) {
        finalAddresses.addAll(direct);
        direct.stream().flatMap(ServiceUrls::serversOf).forEach(outside::onDirect);
    }

    boolean findsServices() {
        return findsServices;
    }

    static boolean isDatabaseUrl(String text) {
        return text.startsWith("jdbc:") || text.startsWith("r2dbc:") || text.startsWith("r2dbcs:");
    }

    InetSocketAddress addressOf(String name, String host, int port) {
        if (finalAddresses.contains(new HostPort(host, port).toString())) {
            return InetSocketAddress.createUnresolved(host, port);
        }
        InetSocketAddress other = router.addressOf(name, host, port);
        finalAddresses.add(HostPort.of(other).toString());
        return other;
    }

    /**
     * Reroutes a URL, {@code host:port}, or a list of either.
     *
     * @throws IllegalArgumentException if it is none of these
     */
    String rerouted(String name, String text) {
        Set<Boolean> changes = new HashSet<>();
        BiFunction<String, Integer, InetSocketAddress> route = (host, port) -> {
            InetSocketAddress other = addressOf(name, host, port);
            changes.add(other.getPort() != port || !other.getHostString().equals(host));
            return other;
        };
        String other = isDatabaseUrl(text)
                ? ServiceUrls.reroutedJdbc(name, text, route)
                : NEXT_URL.splitAsStream(text.strip())
                        .map(url -> reroutedUrl(name, url, route))
                        .collect(Collectors.joining(","));
        return !changes.contains(true) ? text : outside.avoidsTls(name) ? ServiceUrls.withoutOptionalTls(other) : other;
    }

    private static String reroutedUrl(String name, String url, BiFunction<String, Integer, InetSocketAddress> route) {
        Matcher parts = URL.matcher(url);
        if (!parts.matches()) {
            throw noAddress(name);
        }
        int defaultPort = DEFAULT_PORTS.getOrDefault(
                Objects.toString(parts.group("scheme"), "").toLowerCase(Locale.ROOT), 0);
        List<String> others = new ArrayList<>();
        for (String one : parts.group("hosts").split(",", -1)) {
            Matcher host = HOST.matcher(one.strip());
            int port = !host.matches() ? 0 : host.group(2) == null ? defaultPort : Integer.parseInt(host.group(2));
            if (port == 0) {
                throw noAddress(name);
            }
            others.add(HostPort.of(route.apply(host.group(1), port)).toString());
        }
        return parts.group("before") + String.join(",", others) + parts.group("after");
    }

    private static IllegalArgumentException noAddress(String name) {
        return new IllegalArgumentException("Found no host and port in the address of " + name
                + ". Expected host:port, or a URL like http://localhost:8080/payments");
    }

    /** An application may use a service that has no TCP address, such as an embedded database. */
    String reroutedIfPossible(String name, String text) {
        if (findsServices && ServiceUrls.isEmbeddedH2(text)) {
            // Its data source is rerouted later, because Spring Boot derives the driver and the user from this URL.
            return text;
        }
        try {
            return rerouted(name, text);
        } catch (IllegalArgumentException e) {
            leave(name, String.valueOf(e.getMessage()));
            return text;
        }
    }

    void leave(String name, String reason) {
        if (warned.add(name)) {
            outside.onUnrouted(name, reason);
            LOG.warn("The address of {} stays as it is, so no fault reaches it. {}", name, reason);
        }
    }
}
