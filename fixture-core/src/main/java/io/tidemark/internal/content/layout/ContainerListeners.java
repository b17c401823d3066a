package io.tidemark.internal.content.layout;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.types.HostPort;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * Turns the listeners of a broker in a container into those that its host sees. They listen on loopback, at the ports that
 * they advertise. The listeners for other containers are left out, so no client learns a foreign host name.
 */
public final class ContainerListeners {
    private final Map<String, HostPort> bound;
    private final SortedMap<String, HostPort> told = new TreeMap<>();
    private final String main;

    /** @param main the name of the listener of {@code Cluster.bootstrapServers()} */
    public ContainerListeners(Map<String, String> config, String main) {
        ListenerReader reader = new ListenerReader(config, main);
        this.main = main;
        this.bound = reader.addresses(BrokerConfigs.LISTENERS);
        told.putAll(bound);
        told.putAll(reader.addresses(BrokerConfigs.ADVERTISED_LISTENERS));
    }

    /** Returns true if the main listener is for other containers, and another one is for the host. */
    public boolean isUsualPair() {
        HostPort ofMain = told.get(main);
        return ofMain != null
                && !ListenerReader.isAnyHost(ofMain)
                && !isForHost(ofMain)
                && told.values().stream().anyMatch(ContainerListeners::isForHost);
    }

    /** Returns true if an address is only right with an engine that publishes a port, or with an image that fills in a host. */
    public boolean needsEngine() {
        return told.entrySet().stream().anyMatch(listener -> {
            HostPort inside = bound.get(listener.getKey());
            HostPort outside = listener.getValue();
            return isPlaceholder(outside)
                    || (inside != null
                            && ListenerReader.isAnyHost(inside)
                            && isForHost(outside)
                            && outside.port() != 0
                            && inside.port() != outside.port());
        });
    }

    /**
     * Returns the value of both {@code listeners} and {@code advertised.listeners}. If no listener is for the host, those for
     * clients move there with their ports.
     *
     * @param betweenBrokers the name of the listener that is not meant for clients, unless it is the only one
     */
    public String onHost(String betweenBrokers) {
        SortedMap<String, HostPort> kept = new TreeMap<>(told);
        if (told.values().stream().anyMatch(ContainerListeners::isForHost)) {
            kept.values().removeIf(address -> !isForHost(address));
        } else if (kept.size() > 1) {
            kept.remove(betweenBrokers.strip().toUpperCase(Locale.ROOT));
        }
        StringJoiner text = new StringJoiner(",");
        kept.forEach((name, address) ->
                text.add(name + "://" + (isForHost(address) ? address : new HostPort("localhost", address.port()))));
        return text.toString();
    }

    private static boolean isForHost(HostPort address) {
        return DeclaredListener.isLoopback(address.host());
    }

    private static boolean isPlaceholder(HostPort address) {
        return address.host().contains("$") || address.host().contains("{");
    }
}
