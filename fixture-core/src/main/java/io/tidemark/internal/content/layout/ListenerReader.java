package io.tidemark.internal.content.layout;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.types.HostPort;
import io.tidemark.broker.types.SecurityProtocol;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the listeners for clients from {@code listeners}, {@code advertised.listeners} and {@code port}. */
final class ListenerReader {
    private static final Pattern LISTENER =
            Pattern.compile("([A-Za-z][A-Za-z0-9_.-]*)://([^\\s:/,\\[\\]]*|\\[[0-9A-Fa-f:.]+]):([0-9]{1,5})");
    private static final Set<String> ANY_HOST = Set.of("", "0.0.0.0", "::");
    private static final List<String> PROTOCOLS =
            Arrays.stream(SecurityProtocol.values()).map(Enum::name).toList();

    private final Map<String, String> config;
    /** The name and the security protocol of the listener of {@code Cluster.bootstrapServers()}. */
    private final String main;

    /** The listeners between nodes, whose addresses the fixture chooses. */
    private final Set<String> ofNodes = new HashSet<>(Set.of("CONTROLLER", "REPLICATION"));

    ListenerReader(Map<String, String> config, String main) {
        this.config = config;
        this.main = main;
        items(BrokerConfigs.CONTROLLER_LISTENER_NAMES).forEach(name -> ofNodes.add(upper(name)));
    }

    SortedMap<String, DeclaredListener> read(int brokers) {
        Map<String, HostPort> bound = addresses(BrokerConfigs.LISTENERS);
        Map<String, HostPort> advertised = addresses(BrokerConfigs.ADVERTISED_LISTENERS);
        Set<String> names = new TreeSet<>(Set.of(main));
        names.addAll(bound.keySet());
        names.addAll(advertised.keySet());
        SortedMap<String, DeclaredListener> listeners = new TreeMap<>();
        for (String name : names) {
            listeners.put(name, listener(name, bound.get(name), advertised.get(name), brokers));
        }
        checkPorts(listeners, brokers);
        return Collections.unmodifiableSortedMap(listeners);
    }

    private DeclaredListener listener(
            String name, @Nullable HostPort bound, @Nullable HostPort advertised, int brokers) {
        boolean isOnAnyHost = bound != null && isAnyHost(bound);
        if (bound != null && !isOnAnyHost && !DeclaredListener.isLoopback(bound.host())) {
            throw new IllegalArgumentException("Config listeners has the host [" + bound.host() + "] for listener ["
                    + name + "]; expected localhost, 127.0.0.1, 0.0.0.0 or no host. Put other hosts into"
                    + " advertised.listeners");
        }
        HostPort told = advertised != null ? advertised : bound;
        String host = told == null || isAnyHost(told) ? DeclaredListener.LOOPBACK : told.host();
        boolean isLocal = DeclaredListener.isLoopback(host);
        if (name.equals(main) && !isLocal) {
            // Pasted from production, this would send the clients of a test there.
            throw new IllegalArgumentException("Config advertised.listeners has the host [" + host + "] for listener ["
                    + name + "], to which the clients of the test would connect; write localhost. For clients on other"
                    + " hosts, add a listener with another name");
        }
        List<Integer> ports = name.equals(main) ? portsOfMain(bound, brokers) : List.of();
        if (ports.isEmpty()) {
            boolean isThisMachine = isLocal || EngineBridge.behind(host).isPresent();
            ports = List.of(bound != null ? bound.port() : advertised != null && isThisMachine ? advertised.port() : 0);
        }
        int advertisedPort = advertised == null || advertised.port() == ports.getFirst() ? 0 : advertised.port();
        return new DeclaredListener(protocol(name), ports, isOnAnyHost, host, advertisedPort, advertised != null);
    }

    /** Returns the ports in the config {@code port}; empty if {@code listeners} decides. */
    private List<Integer> portsOfMain(@Nullable HostPort bound, int brokers) {
        List<Integer> ports = items(DeclaredLayout.PORT).stream()
                .map(port -> port(DeclaredLayout.PORT, port))
                .toList();
        if (ports.size() > 1 && ports.size() != brokers) {
            throw new IllegalArgumentException("Config port has " + ports + " for " + brokers
                    + (brokers == 1 ? " broker" : " brokers") + "; give the port of each broker, or only the first");
        }
        if (bound == null || bound.port() == 0 || ports.isEmpty() || ports.getFirst() == bound.port()) {
            return ports;
        }
        if (ports.equals(List.of(0))) {
            return List.of();
        }
        throw new IllegalArgumentException("Config port has " + ports + ", and listeners has the port [" + bound.port()
                + "] for listener [" + main + "]; remove one of them");
    }

    String protocol(String listener) {
        String protocol = PROTOCOLS.contains(listener) ? listener : main;
        for (String pair : items(BrokerConfigs.LISTENER_SECURITY_PROTOCOL_MAP)) {
            String[] parts = upper(pair).split("\\s*:\\s*", -1);
            if (parts.length != 2 || !PROTOCOLS.contains(parts[1])) {
                throw new IllegalArgumentException("Config listener.security.protocol.map has an entry [" + pair
                        + "]; expected LISTENER:PROTOCOL with one of " + PROTOCOLS);
            }
            protocol = parts[0].equals(listener) ? parts[1] : protocol;
        }
        // In a cluster without security, the user may secure this listener with Kafka's configs.
        if (listener.equals(main) && !protocol.equals(main) && !main.equals(SecurityProtocol.PLAINTEXT.name())) {
            throw new IllegalArgumentException("Config listener.security.protocol.map has [" + main + ":" + protocol
                    + "], but that listener has the security of the cluster; choose it with security(), or give the"
                    + " listener another name");
        }
        return protocol;
    }

    private static void checkPorts(Map<String, DeclaredListener> listeners, int brokers) {
        Map<Integer, String> owners = new HashMap<>();
        listeners.forEach((name, listener) -> {
            for (int position = 0; position < brokers; position++) {
                int port = listener.port(position);
                String other = port == 0 ? null : owners.put(port, name);
                if (other != null
                        || port > HostPort.MAX_PORT
                        || listener.advertisedPort() + position > HostPort.MAX_PORT) {
                    throw new IllegalArgumentException("Listener [" + name + "] needs a port for each of " + brokers
                            + " brokers, counted up from the first, but "
                            + (other == null
                                    ? "they end at " + HostPort.MAX_PORT
                                    : "listener [" + other + "] has the port [" + port + "] too")
                            + "; choose another port, or 0 for any free one");
                }
            }
        });
    }

    Map<String, HostPort> addresses(String name) {
        Map<String, HostPort> addresses = new HashMap<>();
        for (String item : items(name)) {
            Matcher listener = LISTENER.matcher(item);
            if (!listener.matches()) {
                throw new IllegalArgumentException("Config " + name + " has a listener [" + item
                        + "]; expected NAME://host:port, for example [PLAINTEXT://localhost:9092]");
            }
            HostPort address = new HostPort(listener.group(2), port(name, listener.group(3)));
            if (addresses.put(upper(listener.group(1)), address) != null) {
                throw new IllegalArgumentException("Config " + name + " has two listeners [" + listener.group(1)
                        + "]; give each a name of its own");
            }
        }
        addresses.keySet().removeAll(ofNodes);
        return addresses;
    }

    static boolean isAnyHost(HostPort address) {
        return ANY_HOST.contains(address.host());
    }

    private static int port(String name, String text) {
        if (!text.matches("[0-9]{1,5}") || Integer.parseInt(text) > HostPort.MAX_PORT) {
            throw new IllegalArgumentException("Config " + name + " has the port [" + text + "]; expected 1 to "
                    + HostPort.MAX_PORT + ", or 0 for any free one");
        }
        return Integer.parseInt(text);
    }

    private List<String> items(String name) {
        return Arrays.stream(config.getOrDefault(name, "").split(",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }

    private static String upper(String name) {
        return name.toUpperCase(Locale.ROOT);
    }
}
