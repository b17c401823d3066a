package io.tidemark.internal.nodes.node;

import io.tidemark.broker.types.HostPort;
import io.tidemark.internal.content.layout.DeclaredListener;
import io.tidemark.internal.content.layout.ListenerNames;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The listeners of a node with their addresses: for a broker the default listener and those requested by name, for a
 * separate controller the controller listener.
 *
 * @param main the name of the listener for clients, or that of a separate controller
 * @param bound the {@code host:port} at which the node listens, by listener name in upper case
 * @param advertised the {@code host:port} that the node advertises to clients and other brokers, by the same names
 */
public record ClusterListeners(String main, SortedMap<String, String> bound, SortedMap<String, String> advertised) {
    public static final String HOST = DeclaredListener.LOOPBACK;

    /** A host name or an IPv6 address in brackets, and a port. */
    private static final Pattern ADDRESS = Pattern.compile("([^\\s:/,]+|\\[[0-9A-Fa-f:.]+]):[1-9][0-9]{0,4}");

    public static ClusterListeners ofController(int port) {
        SortedMap<String, String> address = new TreeMap<>(Map.of(ListenerNames.CONTROLLER, HOST + ":" + port));
        return new ClusterListeners(ListenerNames.CONTROLLER, address, address);
    }

    /** @throws IllegalArgumentException if no client could connect to the address */
    public static String checkedAddress(String address, String listener, int brokerId) {
        if (!ADDRESS.matcher(address).matches() || HostPort.tryParse(address).isEmpty()) {
            throw new IllegalArgumentException("Listener [" + listener + "] of broker " + brokerId
                    + " cannot advertise [" + address + "]: give a host and a port from 1 to " + HostPort.MAX_PORT
                    + ", for example [localhost:19092]");
        }
        return address;
    }

    /** Returns listeners with the same hosts, each of which binds and advertises the next of some ports. */
    public ClusterListeners atPorts(IntSupplier ports) {
        SortedMap<String, String> newBound = new TreeMap<>();
        SortedMap<String, String> newAdvertised = new TreeMap<>();
        advertised.forEach((name, address) -> {
            int port = ports.getAsInt();
            String listening = Objects.requireNonNull(bound.get(name));
            newBound.put(name, HostPort.parse(listening).withPort(port).toString());
            newAdvertised.put(name, HostPort.parse(address).withPort(port).toString());
        });
        return new ClusterListeners(main, newBound, newAdvertised);
    }

    /** Returns the hosts that the node advertises. */
    public Collection<String> advertisedHosts() {
        return advertised.values().stream()
                .map(address -> HostPort.parse(address).host())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the listeners in Kafka's syntax, {@code NAME://host:port} separated by commas. */
    public static String text(SortedMap<String, String> addresses) {
        StringJoiner all = new StringJoiner(",");
        addresses.forEach((name, address) -> all.add(name + "://" + address));
        return all.toString();
    }

    public static String controller(int port) {
        return ListenerNames.CONTROLLER + "://" + HOST + ":" + port;
    }
}
