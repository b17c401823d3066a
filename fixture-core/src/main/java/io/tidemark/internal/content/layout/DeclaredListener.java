package io.tidemark.internal.content.layout;

import io.tidemark.broker.types.HostPort;
import java.util.List;

/**
 * A listener of all brokers. Its methods take the position of a broker: its id minus that of the first broker.
 *
 * @param protocol the security protocol
 * @param ports the port of each broker, or only that of the first, from which the others count up; 0 for any free port
 * @param isOnAnyHost true if the configs bind it to all interfaces
 * @param advertisedHost the host that clients are told
 * @param advertisedPort the port that the clients of the first broker are told; 0 for the port of the listener
 * @param isAdvertised true if {@code advertised.listeners} has it
 */
public record DeclaredListener(
        String protocol,
        List<Integer> ports,
        boolean isOnAnyHost,
        String advertisedHost,
        int advertisedPort,
        boolean isAdvertised) {
    /** The address at which nodes listen. */
    public static final String LOOPBACK = "127.0.0.1";

    /** Returns the port of a broker; 0 for any free port. */
    public int port(int position) {
        if (ports.size() == 1) {
            return countedUp(ports.getFirst(), position);
        }
        return position >= 0 && position < ports.size() ? ports.get(position) : 0;
    }

    /** Returns the {@code host:port} that a broker advertises if it listens at this port. */
    public String advertised(int position, int boundPort) {
        int port = countedUp(advertisedPort, position);
        return new HostPort(advertisedHost, port == 0 ? boundPort : port).toString();
    }

    /** Returns true if clients on other hosts are meant to connect directly. */
    public boolean isForOtherHosts() {
        return isOnAnyHost && !isLoopback(advertisedHost);
    }

    static boolean isLoopback(String host) {
        return host.equalsIgnoreCase("localhost") || host.equals(LOOPBACK);
    }

    private static int countedUp(int first, int position) {
        return first == 0 || position < 0 ? 0 : first + position;
    }
}
