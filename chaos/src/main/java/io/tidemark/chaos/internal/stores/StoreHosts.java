package io.tidemark.chaos.internal.stores;

import io.tidemark.broker.types.HostPort;
import io.tidemark.chaos.internal.engine.servers.NamedHosts;
import io.tidemark.chaos.internal.engine.servers.RunServers;
import io.tidemark.chaos.internal.proxy.sql.JdbcUrl;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Refuses a store that others may use, because it neither belongs to the run nor is named by the user. */
public final class StoreHosts {
    private static final Pattern EMBEDDED = Pattern.compile("(?i)jdbc:h2:(?!tcp:|ssl:)");

    private final RunServers run = new RunServers();
    private final NamedHosts named;

    public StoreHosts(NamedHosts named) {
        this.named = named;
    }

    /** Returns where a database is, for a message. */
    static String placeOf(String name, String jdbcUrl) {
        List<InetSocketAddress> addresses = addressesOf(name, jdbcUrl);
        return addresses.isEmpty() ? "embedded" : "at " + textOf(addresses);
    }

    /** Returns none if the database is embedded. */
    static List<InetSocketAddress> addressesOf(String name, String jdbcUrl) {
        List<InetSocketAddress> addresses = new ArrayList<>();
        if (EMBEDDED.matcher(jdbcUrl).lookingAt()) {
            return addresses;
        }
        try {
            String _ = JdbcUrl.rerouted(name, jdbcUrl, (host, port) -> {
                InetSocketAddress address = InetSocketAddress.createUnresolved(host, port);
                addresses.add(address);
                return address;
            });
        } catch (IllegalArgumentException e) {
            throw new CannotRestore(
                    "The store " + name + " has a URL that names no host and port, so others may use it."
                            + " Give the test a store that is embedded, or in a container of Testcontainers");
        }
        return addresses;
    }

    /**
     * Fails unless a replay may change the store at each of these addresses.
     *
     * @param clientPort asks the server from which port it sees the connection. It is called only for a port of the run's processes
     */
    void require(String name, List<InetSocketAddress> addresses, Supplier<OptionalInt> clientPort) {
        List<InetSocketAddress> outside = addresses.stream()
                .filter(address -> !named.includes(address)
                        && !(run.isInProcess(address)
                                && clientPort.get().stream().anyMatch(run::serves))
                        && !run.isInContainer(address))
                .toList();
        if (!outside.isEmpty()) {
            throw new CannotRestore("The store " + name + " is at " + textOf(outside)
                    + ", and nothing shows that this test run has started that server. Others may use it, also through a tunnel."
                    + " Give the test a store that is embedded, or in a container of Testcontainers."
                    + " If a replay may change the data of this one, run with " + named.optionWith(outside));
        }
    }

    private static String textOf(List<InetSocketAddress> addresses) {
        return addresses.stream()
                .map(address -> HostPort.of(address).toString())
                .collect(Collectors.joining(", "));
    }
}
