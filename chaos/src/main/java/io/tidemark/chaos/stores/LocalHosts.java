package io.tidemark.chaos.stores;

import io.tidemark.broker.text.UserText;
import io.tidemark.chaos.gateway.sql.JdbcUrl;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Refuses a store that may be shared with others, because it is neither on this machine nor in a container of the test. */
public final class LocalHosts {
    private static final Pattern LOOPBACK =
            Pattern.compile("(?i)localhost|127(\\.\\d{1,3}){3}|\\[?(::|(0{1,4}:){7})0{0,3}1]?");
    private static final Pattern EMBEDDED = Pattern.compile("(?i)jdbc:h2:(?!tcp:|ssl:)");
    private static final Pattern DEFAULT_ROUTE =
            Pattern.compile("(?m)^\\S+\\s+0{8}\\s+" + "(\\p{XDigit}{2})".repeat(4));
    private static final Pattern ENGINE = Pattern.compile("(?:tcp|https?|ssh)://(?:[^@/]*@)?(\\[[^]]+]|[^:/]+)");

    private static final String SETTING = "tidemark.replay.hosts";

    private final List<String> ofContainers = new ArrayList<>();

    public static LocalHosts ofThisMachine() {
        return new LocalHosts(System.getenv(), System.getProperty(SETTING, ""), Path.of("/"));
    }

    /**
     * @param named the hosts that the user allows, with commas between them
     * @param root that of the file system, which shows whether the build runs in a container
     */
    LocalHosts(Map<String, String> environment, String named, Path root) {
        Stream.of(named.split("[,\\s]+", -1))
                .map(UserText::strip)
                .filter(host -> !host.isEmpty())
                .forEach(ofContainers::add);
        if (Files.exists(root.resolve(".dockerenv")) || Files.exists(root.resolve("run/.containerenv"))) {
            // From there, the ports of other containers are on the host of the engine. The address is that of Docker's
            // default bridge.
            ofContainers.addAll(List.of("host.docker.internal", "host.containers.internal", "172.17.0.1"));
            ofContainers.addAll(defaultGateways(root.resolve("proc/net/route")));
        }
        Matcher engine = ENGINE.matcher(environment.getOrDefault("DOCKER_HOST", ""));
        if (engine.lookingAt()) {
            ofContainers.add(engine.group(1));
        }
        Optional.ofNullable(environment.get("TESTCONTAINERS_HOST_OVERRIDE")).ifPresent(ofContainers::add);
    }

    /** Linux shows each address in hexadecimal digits, with the last byte first. */
    private static List<String> defaultGateways(Path routes) {
        try {
            return DEFAULT_ROUTE
                    .matcher(Files.readString(routes))
                    .results()
                    .map(route -> IntStream.of(4, 3, 2, 1)
                            .mapToObj(part -> String.valueOf(Integer.parseInt(route.group(part), 16)))
                            .collect(Collectors.joining(".")))
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    /** Returns where the database is, for a message. */
    String requireUrl(String name, String jdbcUrl) {
        if (EMBEDDED.matcher(jdbcUrl).lookingAt()) {
            return "embedded";
        }
        List<String> addresses = new ArrayList<>();
        try {
            String unused = JdbcUrl.rerouted(name, jdbcUrl, (host, port) -> {
                InetSocketAddress address = InetSocketAddress.createUnresolved(host, port);
                require(name, address);
                addresses.add(host + ":" + port);
                return address;
            });
        } catch (IllegalArgumentException e) {
            throw refusal(name, "has a URL that names no host and port");
        }
        return "at " + String.join(", ", addresses);
    }

    /** It resolves no name: where a name leads can change before the next connection. */
    public void require(String name, InetSocketAddress address) {
        String host = address.getHostString();
        boolean isLoopback = address.isUnresolved()
                ? LOOPBACK.matcher(host).matches()
                : address.getAddress().isLoopbackAddress();
        if (!isLoopback && ofContainers.stream().noneMatch(host::equalsIgnoreCase)) {
            throw refusal(name, "is on the host " + host);
        }
    }

    private static CannotRestore refusal(String name, String where) {
        return new CannotRestore("The store " + name + " " + where + ". A replay undoes changes only in a store that is"
                + " embedded, on localhost or in a container. Give the test such a store, or name a host whose data may be lost in "
                + SETTING);
    }
}
