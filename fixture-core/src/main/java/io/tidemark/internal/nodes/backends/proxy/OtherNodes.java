package io.tidemark.internal.nodes.backends.proxy;

import io.tidemark.broker.transport.Network;
import io.tidemark.broker.transport.Network.Link;
import io.tidemark.broker.types.Endpoint;
import io.tidemark.broker.types.SecurityProtocol;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Forwards connections to other nodes from the loopback address to their own hosts. A node in a container needs this,
 * because it knows the other nodes by their addresses on the machine of the test. On the loop of the proxy only.
 */
final class OtherNodes {
    private static final String LOOPBACK = "127.0.0.1";

    private final Network network;
    /** The hosts of the nodes, by their ports. */
    private final Map<Integer, String> hosts = new HashMap<>();

    OtherNodes(Network network) {
        this.network = network;
    }

    /**
     * Forwards connections to a port from now on.
     *
     * @param host the loopback address if the node at this port does not run
     * @throws IOException if the port is in use here
     */
    void route(int port, String host) throws IOException {
        if (hosts.put(port, host) == null) {
            network.listen(
                    new Endpoint("", LOOPBACK, port, SecurityProtocol.PLAINTEXT),
                    new Forwarding((clientId, link) -> open(port, link)));
        }
    }

    private @Nullable Link open(int port, ForwardedLink link) {
        String host = hosts.getOrDefault(port, LOOPBACK);
        return host.equals(LOOPBACK) ? null : network.connect(Endpoint.plaintext(host, port), link);
    }
}
