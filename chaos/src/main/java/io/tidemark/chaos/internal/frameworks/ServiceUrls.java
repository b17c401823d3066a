package io.tidemark.chaos.internal.frameworks;

import io.tidemark.broker.types.HostPort;
import io.tidemark.chaos.internal.engine.instances.H2Server;
import io.tidemark.chaos.internal.proxy.sql.JdbcUrl;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes the addresses of services among the settings of an application, and replaces them. */
public final class ServiceUrls {
    private static final Pattern LOCAL = Pattern.compile(
            "(?:http|redis|mongodb|amqp)://(?:[^/?#@]*@)?(?<host>localhost|127\\.0\\.0\\.1|\\[::1]):(?<port>\\d{1,5})(?:[/?#][^,\\s]*)?");
    private static final Pattern SERVER = Pattern.compile(
            "(?:(?<scheme>https?)://(?:[^/?#@]*@)?)?(?<host>[\\w.-]+|\\[[^]]+])(?::(?<port>\\d{1,5}))?(?:[/?#].*)?");
    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;

    private ServiceUrls() {}

    /**
     * Returns true for an unencrypted URL on this machine whose port is in use. Any other local URL is data, such as a link
     * in an event, and has to stay the same at each start.
     */
    public static boolean isService(String text) {
        Matcher url = LOCAL.matcher(text);
        if (!url.matches()) {
            return false;
        }
        // Unlike a connection, this does not disturb whatever listens there.
        try (ServerSocket probe = new ServerSocket()) {
            probe.setReuseAddress(false);
            probe.bind(new InetSocketAddress(url.group("host"), Integer.parseInt(url.group("port"))));
            return false;
        } catch (IOException | IllegalArgumentException e) {
            return e instanceof BindException;
        }
    }

    /** Returns the servers of a list of HTTP URLs, or of {@code host:port}. Any other text has none. */
    public static Stream<InetSocketAddress> serversOf(String text) {
        return Stream.of(text.split(",", -1))
                .map(one -> SERVER.matcher(one.strip()))
                .filter(url -> url.matches() && (url.group("scheme") != null || url.group("port") != null))
                .flatMap(url -> {
                    int port = url.group("port") != null
                            ? Integer.parseInt(url.group("port"))
                            : url.group("scheme").equals("https") ? HTTPS_PORT : HTTP_PORT;
                    return port > HostPort.MAX_PORT
                            ? Stream.empty()
                            : Stream.of(InetSocketAddress.createUnresolved(url.group("host"), port));
                });
    }

    /** Returns the URL of a service with another host and port. */
    public static String rerouted(String text, BiFunction<String, Integer, InetSocketAddress> route) {
        Matcher url = LOCAL.matcher(text);
        if (!url.matches()) {
            return text;
        }
        InetSocketAddress other = route.apply(url.group("host"), Integer.valueOf(url.group("port")));
        return text.substring(0, url.start("host")) + HostPort.of(other) + text.substring(url.end("port"));
    }

    /** Returns the name of the service whose address a setting has: {@code payments} for {@code payments.base-url}. */
    public static String nameOf(String key) {
        return key.replaceFirst("(?i)(?<=.)[._-]((jdbc|base)[._-]?)?ur[il]$", "");
    }

    /**
     * Returns a JDBC URL with other hosts and ports.
     *
     * @throws IllegalArgumentException if it has none
     */
    public static String reroutedJdbc(String name, String url, BiFunction<String, Integer, InetSocketAddress> route) {
        return JdbcUrl.rerouted(name, url, route);
    }

    /** Turns TLS off in a JDBC URL if the driver would use it only because the server offers it. */
    public static String withoutOptionalTls(String url) {
        return JdbcUrl.withoutOptionalTls(url);
    }

    public static boolean isEmbeddedH2(String url) {
        return H2Server.isEmbedded(url);
    }
}
