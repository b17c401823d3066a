package io.tidemark.chaos.gateway.sql;

import java.net.InetSocketAddress;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces the addresses in a JDBC URL. Messages never contain the URL, which may have a password. */
public final class JdbcUrl {
    private static final Pattern URL = Pattern.compile(
            "(?:jdbc|r2dbc):(?!tc:)(?<driver>[\\w:-]+?):(?://(?:[^/?;]*@)?|(?<=thin:)[^@]*@(?://)?)(?<hosts>[^/?;]+)");

    /** Oracle's URLs may have a SID after the port. */
    private static final Pattern HOST = Pattern.compile("(\\[[^]]+]|[\\w.-]+)(?::(\\d{1,5})(:\\w+)?)?");

    private static final Map<String, Integer> DEFAULT_PORTS = Map.of(
            "postgresql", 5432, "h2:tcp", 9092, "mysql", 3306, "mariadb", 3306, "sqlserver", 1433, "oracle:thin", 1521);

    private JdbcUrl() {}

    /**
     * Returns the URL with another address for each host and port.
     *
     * @throws IllegalArgumentException if it has none
     */
    public static String rerouted(String name, String url, BiFunction<String, Integer, InetSocketAddress> route) {
        Matcher parts = URL.matcher(url);
        if (!parts.lookingAt()) {
            throw noAddress(name);
        }
        String[] hosts = parts.group("hosts").split(",", -1);
        Integer defaultPort = DEFAULT_PORTS.get(parts.group("driver"));
        for (int i = 0; i < hosts.length; i++) {
            Matcher host = HOST.matcher(hosts[i]);
            Integer port =
                    !host.matches() ? null : host.group(2) == null ? defaultPort : Integer.valueOf(host.group(2));
            if (port == null) {
                throw noAddress(name);
            }
            InetSocketAddress other = route.apply(host.group(1), port);
            String otherHost = other.getHostString();
            hosts[i] = (otherHost.contains(":") ? "[" + otherHost + "]" : otherHost) + ":" + other.getPort()
                    + (host.group(3) == null ? "" : host.group(3));
        }
        return url.substring(0, parts.start("hosts")) + String.join(",", hosts) + url.substring(parts.end());
    }

    private static IllegalArgumentException noAddress(String name) {
        return new IllegalArgumentException(
                "Found no host and port in the JDBC URL of " + name + ", so a kill cannot cut"
                        + " its connections. Expected a URL like jdbc:postgresql://localhost:5432/ledger. Start the TCP server of"
                        + " an embedded database; for another form of URL, build it from addressOf(name, host, port)");
    }
}
