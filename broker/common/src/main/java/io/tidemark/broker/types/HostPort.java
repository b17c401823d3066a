package io.tidemark.broker.types;

import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * A host and a port, and their text {@code host:port}. In the text, an IPv6 address is in brackets.
 *
 * @param host the host, whose brackets are removed; may be empty
 */
@org.jetbrains.annotations.ApiStatus.Internal
public record HostPort(String host, int port) {
    public static final int MAX_PORT = 65_535;

    public HostPort {
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        }
    }

    /** Returns the host and the port of a socket address, without a look-up of its name. */
    public static HostPort of(InetSocketAddress address) {
        return new HostPort(address.getHostString(), address.getPort());
    }

    /**
     * Splits a text at its last colon, so an IPv6 address may also lack its brackets, as for Kafka's clients. Returns empty unless
     * a port from 0 to 65535 follows.
     */
    public static Optional<HostPort> tryParse(String text) {
        int colon = text.lastIndexOf(':');
        try {
            int port = Integer.parseInt(text.substring(colon + 1).trim());
            return colon < 0 || port < 0 || port > MAX_PORT
                    ? Optional.empty()
                    : Optional.of(new HostPort(text.substring(0, colon), port));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** @throws IllegalArgumentException if {@link #tryParse} finds no address */
    public static HostPort parse(String text) {
        return tryParse(text)
                .orElseThrow(() -> new IllegalArgumentException(
                        "[" + text + "] is no address; expected host:port with a port from 0 to " + MAX_PORT));
    }

    /** Returns the port of a {@code host:port}. */
    public static int portOf(String text) {
        return parse(text).port;
    }

    public HostPort withPort(int otherPort) {
        return new HostPort(host, otherPort);
    }

    public boolean isIpv6() {
        return host.contains(":");
    }

    /** Looks up the host. */
    public InetSocketAddress resolve() {
        return new InetSocketAddress(host, port);
    }

    @Override
    public String toString() {
        return (isIpv6() ? "[" + host + "]" : host) + ":" + port;
    }
}
