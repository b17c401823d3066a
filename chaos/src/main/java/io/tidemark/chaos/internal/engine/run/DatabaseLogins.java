package io.tidemark.chaos.internal.engine.run;

import io.tidemark.chaos.internal.proxy.sql.JdbcUrl;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The databases that the instances were given, and how the test reaches each without a gateway. Thread-safe. */
public final class DatabaseLogins {
    /** H2 would run these statements for each new connection. */
    private static final Pattern INIT = Pattern.compile("(?i);INIT=(?:\\\\.|[^;\\\\])*+");

    private final Map<Integer, Route> routes = new HashMap<>();
    private final Map<String, Login> logins = new TreeMap<>();
    private final Map<String, DataSource> given;
    private final Set<String> unrouted = new TreeSet<>();

    private volatile Predicate<String> withoutTls = name -> false;

    private record Route(String name, String host, int port) {}

    /** Opens a connection of the test's own. */
    @FunctionalInterface
    public interface Login {
        Connection connect() throws SQLException;
    }

    private record ByUrl(
            String url, @Nullable String user, @Nullable String password) implements Login {
        @Override
        public Connection connect() throws SQLException {
            return DriverManager.getConnection(url, user, password);
        }

        /** Returns no password. */
        @Override
        public String toString() {
            return "a login";
        }
    }

    /** @param given the data sources of the test, by the names of their databases */
    public DatabaseLogins(Map<String, DataSource> given) {
        this.given = Map.copyOf(given);
    }

    public synchronized void onRoute(String name, String host, int port, InetSocketAddress proxy) {
        if (proxy.getPort() != port) {
            routes.put(proxy.getPort(), new Route(name, host, port));
        }
    }

    /** Names the databases to which instances use TLS only if their URL asks for it. */
    public void avoidTlsTo(Predicate<String> databases) {
        withoutTls = databases;
    }

    public boolean avoidsTls(String name) {
        return withoutTls.test(name);
    }

    /** Returns the names of the services that an instance reaches through its gateway. */
    public synchronized Set<String> routed() {
        return routes.values().stream().map(Route::name).collect(Collectors.toSet());
    }

    /** Returns the names of the databases for which the test has given a data source. */
    public Set<String> given() {
        return given.keySet();
    }

    /** @param url as the application has it, with the address of its gateway */
    public synchronized void add(String name, String url, @Nullable String user, @Nullable String password) {
        if (!url.startsWith("jdbc:")) {
            return;
        }
        List<Route> found = new ArrayList<>();
        String real;
        try {
            real = rerouted(name, url, found);
        } catch (IllegalArgumentException e) {
            unrouted.add(name);
            return;
        }
        if (found.isEmpty() || found.getFirst().name().isEmpty()) {
            unrouted.add(name);
            return;
        }
        Login login = byUrl(real, user, password);
        logins.merge(found.getFirst().name(), login, (earlier, later) -> user == null ? earlier : later);
    }

    /** Returns a login with the URL of an application. */
    public static Login byUrl(String url, @Nullable String user, @Nullable String password) {
        return new ByUrl(url.startsWith("jdbc:h2:") ? INIT.matcher(url).replaceAll("") : url, user, password);
    }

    /** Returns a URL with the real address of its database in place of that of a gateway. */
    public synchronized String real(String name, String url) {
        try {
            return rerouted(name, url, new ArrayList<>());
        } catch (IllegalArgumentException embedded) {
            return url;
        }
    }

    /** @param found gets the route of each address in the URL */
    private String rerouted(String name, String url, List<Route> found) {
        return JdbcUrl.rerouted(name, url, (host, port) -> {
            Route route = routes.getOrDefault(port, new Route("", host, port));
            found.add(route);
            return InetSocketAddress.createUnresolved(route.host(), route.port());
        });
    }

    /** Returns the logins by the names of their databases. */
    public synchronized Map<String, Login> all() {
        Map<String, Login> all = new TreeMap<>(logins);
        given.forEach((name, source) -> all.put(name, source::getConnection));
        return all;
    }

    /** Returns the names of the data sources that connect without a gateway. */
    public synchronized List<String> unrouted() {
        return List.copyOf(unrouted);
    }
}
