package io.tidemark.chaos.internal.proxy.sql;

import io.tidemark.broker.types.HostPort;
import java.net.InetSocketAddress;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reroutes the hosts of one URL.
 *
 * @param defaultPort the port that the driver takes if the URL has none; 0 if it is unknown
 */
record UrlHosts(String name, int defaultPort, BiFunction<String, Integer, InetSocketAddress> route) {
    private static final Pattern HOST = Pattern.compile("[\\w.-]+|\\[[\\w:.%-]+]|(?:\\p{XDigit}*:){2,}[\\w.%]*");
    private static final Pattern WITH_PORT = Pattern.compile(".*:\\d+\\s*");

    static boolean hasPort(String address) {
        return WITH_PORT.matcher(address).matches();
    }

    static String hostOf(String address) {
        return (hasPort(address) ? address.substring(0, address.lastIndexOf(':')) : address).strip();
    }

    static @Nullable String portOf(String address) {
        return hasPort(address)
                ? address.substring(address.lastIndexOf(':') + 1).strip()
                : null;
    }

    static String orLocalhost(String host) {
        return host.isEmpty() ? "localhost" : host;
    }

    /** Reroutes {@code host} or {@code host:port}. */
    String rerouted(String address) {
        return rerouted(hostOf(address), portOf(address));
    }

    String rerouted(String host, @Nullable String port) {
        return HostPort.of(addressOf(host, port)).toString();
    }

    /** Reroutes a host in the form {@code (host=a)(port=1)} or {@code (host=a,port=1)}, among other settings. */
    String reroutedSettings(String settings, String separator) {
        Matcher host = setting("host").matcher(settings);
        Matcher port = setting("port").matcher(settings);
        if (!host.find()) {
            throw noAddress();
        }
        boolean hasPort = port.find();
        InetSocketAddress other =
                addressOf(host.group(2).strip(), hasPort ? port.group(2).strip() : null);
        String withHost = host.replaceFirst(
                "$1" + other.getHostString() + (hasPort ? "" : separator + "port=" + other.getPort()));
        return port.reset(withHost).replaceFirst(found -> found.group(1) + other.getPort());
    }

    private static Pattern setting(String key) {
        return Pattern.compile("(?i)([(,]\\s*" + key + "\\s*=)([^,)]*)");
    }

    InetSocketAddress addressOf(String host, @Nullable String port) {
        if (!HOST.matcher(host).matches() || (port == null && defaultPort == 0)) {
            throw noAddress();
        }
        int number = port == null ? defaultPort : port.matches("\\d{1,5}") ? Integer.parseInt(port) : 0;
        if (number < 1 || number > 65_535) {
            throw refusal("its port is no number from 1 to 65535");
        }
        return route.apply(host, number);
    }

    IllegalArgumentException refusal(String reason) {
        return new IllegalArgumentException("Cannot reroute the JDBC URL of " + name + ", because " + reason
                + ". Write each host with its TCP port, or build the URL from addressOf(name, host, port)");
    }

    IllegalArgumentException noAddress() {
        return new IllegalArgumentException(
                "Found no host and port in the JDBC URL of " + name + ", so a kill cannot cut"
                        + " its connections. Expected a URL like jdbc:postgresql://localhost:5432/ledger. Start the TCP server of"
                        + " an embedded database; for another form of URL, build it from addressOf(name, host, port)");
    }
}
