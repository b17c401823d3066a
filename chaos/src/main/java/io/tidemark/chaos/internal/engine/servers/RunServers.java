package io.tidemark.chaos.internal.engine.servers;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells whether a server belongs to this test run: it listens in this JVM, in a process that this JVM has started, or in a container of
 * this JVM's Testcontainers. Each call asks the system or the container engine anew.
 */
public final class RunServers {
    private static final Logger LOG = LoggerFactory.getLogger(RunServers.class);

    private final SocketTable sockets = SocketTable.ofThisSystem();

    /** Returns true if this JVM's Testcontainers has mapped this address. */
    public boolean isInContainer(InetSocketAddress address) {
        return MappedPorts.ofTestcontainers().stream()
                .anyMatch(mapped ->
                        mapped.getPort() == address.getPort() && Loopback.isOn(mapped.getHostString(), address));
    }

    /** Returns true if a process of the run listens at this address now. It may be a tunnel that the run has opened; see {@link #serves}. */
    public boolean isInProcess(InetSocketAddress address) {
        try {
            return isOfThisMachine(address) && listensAlone(sockets.read(), address.getPort());
        } catch (IOException e) {
            LOG.debug("The system does not tell who listens at {}", address, e);
            return false;
        }
    }

    /**
     * Returns true if a connection ends at a process of the run. Behind a tunnel, a server sees a client that this machine does not have.
     *
     * @param clientPort the port of its client, as the server reports it
     */
    public boolean serves(int clientPort) {
        try {
            List<SocketTable.Socket> all = sockets.read();
            for (SocketTable.Socket accepted : all) {
                if (clientPort > 0 && accepted.remotePort() == clientPort && listensAlone(all, accepted.localPort())) {
                    return true;
                }
            }
        } catch (IOException e) {
            LOG.debug("The system does not tell who has accepted the connection from port {}", clientPort, e);
        }
        return false;
    }

    private static boolean isOfThisMachine(InetSocketAddress address) throws IOException {
        return Loopback.includes(address)
                || (!address.isUnresolved() && NetworkInterface.getByInetAddress(address.getAddress()) != null);
    }

    /** Two programs can listen at one port, for example with IPv4 and IPv6. A client may then reach either. */
    private boolean listensAlone(List<SocketTable.Socket> all, int port) throws IOException {
        List<String> owners = all.stream()
                .filter(socket -> socket.isListening() && socket.localPort() == port)
                .map(SocketTable.Socket::owner)
                .toList();
        return !owners.isEmpty()
                && (sockets.ownersAmong(Set.of(ProcessHandle.current().pid())).containsAll(owners)
                        || sockets.ownersAmong(RunProcesses.ids(sockets)).containsAll(owners));
    }
}
