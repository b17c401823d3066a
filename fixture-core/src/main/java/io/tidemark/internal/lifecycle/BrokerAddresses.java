package io.tidemark.internal.lifecycle;

import io.tidemark.broker.types.HostPort;
import io.tidemark.internal.content.layout.DeclaredLayout;
import io.tidemark.internal.content.layout.DeclaredListener;
import io.tidemark.internal.content.layout.EngineBridge;
import io.tidemark.internal.content.layout.ListenerNames;
import io.tidemark.internal.nodes.node.ClusterListeners;
import io.tidemark.security.Security;
import io.tidemark.settings.AdvertisedAddress;
import io.tidemark.settings.ClusterSpec;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;

/** Gives each listener of a broker its port and the address that it advertises. Not thread-safe. */
final class BrokerAddresses {
    private static final String ANY_HOST = "0.0.0.0";

    private final Map<String, AdvertisedAddress> chosenByUser;
    private final Map<String, DeclaredListener> declared;
    private final SortedMap<String, String> clientProtocols = new TreeMap<>();
    private final String main;
    private final boolean hasReplicationListener;
    private final int firstId;
    private final ClusterPorts ports;
    /** The brokers whose fixed ports are reserved. */
    private final Set<Integer> withFixedPorts = new HashSet<>();

    BrokerAddresses(ClusterSpec spec, DeclaredLayout layout, int firstId, ClusterPorts ports) {
        Security security = spec.security().security();
        this.chosenByUser = spec.listeners();
        this.declared = layout.listeners();
        this.main = security.protocol();
        this.firstId = firstId;
        this.ports = ports;
        chosenByUser
                .keySet()
                .forEach(name -> clientProtocols.put(name, DeclaredLayout.protocolOf(name, spec.config(), main)));
        declared.forEach((name, listener) -> clientProtocols.put(name, listener.protocol()));
        DeclaredListener ofClients = Objects.requireNonNull(declared.get(main));
        // Links between brokers have no login and pass no proxy. On a listener of their own, they need no rights.
        this.hasReplicationListener = spec.hasAuthorizer()
                || !ofClients.protocol().equals(Security.NONE.protocol())
                || ofClients.advertisedPort() != 0;
    }

    /** Reserves the ports that the configs name for a broker, so that no free port is chosen among them. */
    void reserveFixedPorts(int id) {
        if (!withFixedPorts.contains(id)) {
            declared.values().stream()
                    .mapToInt(listener -> listener.port(id - firstId))
                    .filter(port -> port != 0)
                    .forEach(ports::reserve);
            withFixedPorts.add(id);
        }
    }

    /** Checks the fixed ports of a broker that is about to start. Any thread may call this. */
    void checkFixedPorts(int id) {
        declared.values().forEach(listener -> ClusterPorts.requireNoOtherListener(listener.port(id - firstId)));
    }

    /** Reserves all ports of a broker. */
    ClusterListeners reserve(int id) {
        reserveFixedPorts(id);
        SortedMap<String, String> bound = new TreeMap<>();
        SortedMap<String, String> advertised = new TreeMap<>();
        for (String name : clientProtocols.keySet()) {
            DeclaredListener listener = declared.get(name);
            int fixed = listener == null ? 0 : listener.port(id - firstId);
            int port = fixed == 0 ? ports.reserve(0) : fixed;
            String told = ClusterListeners.checkedAddress(advertised(name, id, port), name, id);
            bound.put(name, hostFor(told, port) + ":" + port);
            advertised.put(name, told);
        }
        if (hasReplicationListener) {
            String address = ClusterListeners.HOST + ":" + ports.reserve(0);
            bound.put(ListenerNames.REPLICATION, address);
            advertised.put(ListenerNames.REPLICATION, address);
        }
        return new ClusterListeners(main, bound, advertised);
    }

    private String advertised(String name, int id, int port) {
        DeclaredListener listener = declared.get(name);
        AdvertisedAddress choice = chosenByUser.get(name);
        return choice == null || (listener != null && listener.isAdvertised())
                ? Objects.requireNonNull(listener).advertised(id - firstId, port)
                : choice.of(id, ClusterListeners.HOST + ":" + port);
    }

    /** Returns the addresses to bind: on all interfaces for the listeners of clients on other hosts. */
    SortedMap<String, String> toBind(ClusterListeners listeners) {
        SortedMap<String, String> addresses = new TreeMap<>(listeners.bound());
        addresses.replaceAll((name, address) -> {
            DeclaredListener listener = declared.get(name);
            return listener != null && listener.isForOtherHosts() ? ANY_HOST + ":" + HostPort.portOf(address) : address;
        });
        return addresses;
    }

    /** Returns the address of an engine's bridge if its containers are told the listener's own port, and otherwise the loopback address. */
    private static String hostFor(String advertised, int port) {
        return EngineBridge.behind(HostPort.parse(advertised).host())
                .filter(bridge -> HostPort.portOf(advertised) == port)
                .flatMap(EngineBridge::address)
                .orElse(ClusterListeners.HOST);
    }

    /** Returns the name of the listener for links between brokers. */
    String betweenBrokers() {
        return hasReplicationListener ? ListenerNames.REPLICATION : ListenerNames.DEFAULT;
    }

    /** Returns the security protocols of the listeners for clients, by name. */
    SortedMap<String, String> clientProtocols() {
        return clientProtocols;
    }

    /** Returns Kafka's {@code listener.security.protocol.map}. */
    String protocolMap(String ofControllers) {
        StringJoiner protocols = new StringJoiner(",");
        clientProtocols.forEach((name, protocol) -> protocols.add(name + ":" + protocol));
        protocols.add(ListenerNames.REPLICATION + ":" + ListenerNames.DEFAULT);
        protocols.add(ListenerNames.CONTROLLER + ":" + ofControllers);
        return protocols.toString();
    }
}
