package io.tidemark.broker.types;

/**
 * The address of a listener.
 *
 * @param listener the listener's name, for example {@code PLAINTEXT}; empty if it is unknown
 * @param host the host that peers and clients connect to; when binding, empty for all interfaces
 * @param port the port, 1 to 65535; when binding, 0 for any free port
 * @param securityProtocol the protocol of its connections
 */
@org.jetbrains.annotations.ApiStatus.Internal
public record Endpoint(String listener, String host, int port, SecurityProtocol securityProtocol) {
    /** Returns the address of a plaintext listener whose name is unknown, for a client that has only the address. */
    public static Endpoint plaintext(String host, int port) {
        return new Endpoint("", host, port, SecurityProtocol.PLAINTEXT);
    }

    @Override
    public String toString() {
        return listener + "://" + new HostPort(host, port);
    }
}
