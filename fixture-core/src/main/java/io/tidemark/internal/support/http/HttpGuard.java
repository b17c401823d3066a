package io.tidemark.internal.support.http;

import com.sun.net.httpserver.HttpExchange;
import io.tidemark.broker.text.UserText;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps web pages away from an HTTP server that has no password. A page can send requests to it from another origin, or
 * let its own name resolve to this machine (DNS rebinding) and then also read the answers. The first shows in the header
 * {@code Origin}, and the second in {@code Host}.
 *
 * <p>Programs pass: they send no {@code Origin}, and their {@code Host} is an address or a name that nobody can register,
 * such as that of a container. Ports are not compared, because tunnels and containers change them.
 */
public final class HttpGuard {
    /** The system property with further names of the servers, separated by commas; {@code *} allows every {@code Host}. */
    public static final String PROPERTY = "tidemark.http.hosts";

    /** The environment variable with the same meaning, for containers. */
    public static final String VARIABLE = "TIDEMARK_HTTP_HOSTS";

    private static final int MAX_SHOWN_CHARS = 300;
    private static final Pattern LOOPBACK = Pattern.compile("(.*\\.)?localhost|127(\\.\\d{1,3}){3}|\\[::1]");

    private final Set<String> names;

    /** @param ownNames the names that the server was told to listen at or to advertise */
    HttpGuard(String... ownNames) {
        String configured =
                System.getProperty(PROPERTY, "") + "," + Objects.requireNonNullElse(System.getenv(VARIABLE), "");
        this.names = Stream.concat(Stream.of(ownNames), Stream.of(configured.split("[,;\\s]")))
                .map(name -> hostOf(withoutScheme(UserText.strip(name.replaceAll("[\"']", "")))))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns why a request must be refused, or null if it may be served. */
    @Nullable
    String refusal(HttpExchange exchange) {
        return refusal(
                exchange.getRequestHeaders().getOrDefault("Host", List.of()),
                exchange.getRequestHeaders().getOrDefault("Origin", List.of()));
    }

    @Nullable
    String refusal(List<String> hosts, List<String> origins) {
        for (String host : hosts) {
            if (!isOwn(hostOf(host))) {
                return refused("Host", host);
            }
        }
        for (String origin : origins) {
            String authority = withoutScheme(origin);
            String host = hostOf(authority);
            boolean isTrusted = LOOPBACK.matcher(host).matches()
                    || names.contains(host)
                    || hosts.stream().anyMatch(authority::equalsIgnoreCase);
            if (!isTrusted) {
                return refused("Origin", origin);
            }
        }
        return null;
    }

    private boolean isOwn(String host) {
        int dot = host.lastIndexOf('.');
        return dot < 0
                || names.contains(host)
                || names.contains("*")
                || !TopLevelDomains.isPublic(host.substring(dot + 1));
    }

    private static String withoutScheme(String url) {
        return url.replaceFirst("^(?i)https?://", "");
    }

    /** Removes the port, a slash, and the dots that end a fully qualified name. */
    private static String hostOf(String authority) {
        String host = authority.strip().toLowerCase(Locale.ROOT).replaceFirst("(:\\d{0,5})?/?$", "");
        int end = host.length();
        while (end > 0 && host.charAt(end - 1) == '.') {
            end--;
        }
        return host.substring(0, end);
    }

    private static String refused(String header, String value) {
        return "The header " + header + " is [" + value.substring(0, Math.min(value.length(), MAX_SHOWN_CHARS))
                + "], so the request may come from a foreign web page. If the name is yours, add it to the system property "
                + PROPERTY + " or to the environment variable " + VARIABLE;
    }
}
