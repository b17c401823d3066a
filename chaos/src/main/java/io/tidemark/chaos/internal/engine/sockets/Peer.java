package io.tidemark.chaos.internal.engine.sockets;

import io.tidemark.broker.types.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.Collection;
import java.util.regex.Pattern;

/**
 * The other end of a TCP connection.
 *
 * @param name the host as the client has named it; empty if it has used none
 */
public record Peer(String name, String address, int port) {
    private static final Pattern LOOPBACK = Pattern.compile("(?i)localhost|127\\..*|\\[?(::|(0:){7})1]?|0\\.0\\.0\\.0");
    private static final int CONNECT_MS = 1_000;

    public boolean isLocal() {
        return LOOPBACK.matcher(address).matches();
    }

    /** Returns {@code localhost} for all names of the loopback interface. */
    public String host() {
        return isLocal() ? "localhost" : name.isEmpty() ? address : name;
    }

    public boolean isAmong(Collection<InetSocketAddress> servers) {
        return servers.stream().anyMatch(server -> server.getPort() == port && isOn(server.getHostString()));
    }

    private boolean isOn(String host) {
        return host.equalsIgnoreCase(name)
                || host.equals(address)
                || (isLocal() && LOOPBACK.matcher(host).matches());
    }

    /**
     * Returns false for a local port at which nothing listens: that of a caller, or of a server that has ended with its instance. The
     * recording does not say which side has opened a connection.
     */
    public boolean isServer() {
        if (!isLocal()) {
            return true;
        }
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(socketAddress(), CONNECT_MS);
            return socket.getLocalPort() != port;
        } catch (IOException e) {
            return false;
        }
    }

    public InetSocketAddress socketAddress() {
        return new InetSocketAddress(address, port);
    }

    @Override
    public String toString() {
        return new HostPort(host(), port).toString();
    }
}
