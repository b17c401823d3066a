package io.tidemark.internal.nodes.backends.proxy;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.faults.control.FaultCommand.IntroduceNode;
import io.tidemark.broker.faults.control.NodeFaults;
import io.tidemark.broker.faults.network.SenderNames;
import io.tidemark.broker.journal.NodeJournal;
import io.tidemark.broker.network.NettyHost;
import io.tidemark.broker.network.SocketSettings;
import io.tidemark.broker.time.SystemClock;
import io.tidemark.broker.transport.Network;
import io.tidemark.broker.transport.NodeClientId;
import io.tidemark.broker.transport.NodeHost;
import io.tidemark.broker.types.Endpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Listens at the addresses of a node, and forwards every request to it after the faults were applied. The links between
 * two nodes lead through the proxy of the node that accepts them, and can be held there. Thread-safe.
 *
 * <pre>{@code
 * NodeProxy proxy = new NodeProxy(faults, SenderNames.CLIENT_IDS, cause -> process.kill());
 * proxy.open(Map.of(Endpoint.plaintext("127.0.0.1", 9092), 19092));
 * proxy.halt();
 * }</pre>
 */
public final class NodeProxy {
    private static final String LOOPBACK = "127.0.0.1";

    /** More than the response to any fetch with Kafka's default settings. The node itself limits requests. */
    private static final int MAX_FRAME_BYTES = 256 * 1024 * 1024;

    private static final int CONNECT_TIMEOUT_MS = 10_000;

    private final NodeFaults faults;
    private final SenderNames names;
    private final Consumer<Throwable> onFault;
    /** The hosts of other nodes by their ports, see {@link #route}. */
    private final Map<Integer, String> routes = new HashMap<>();

    private @Nullable NodeHost door;
    private @Nullable OtherNodes others;

    /**
     * Creates the proxy without listening.
     *
     * @param faults the faults of the node
     * @param names recognizes the links that other nodes have opened
     * @param onFault called when the proxy was stopped by an error
     */
    public NodeProxy(NodeFaults faults, SenderNames names, Consumer<Throwable> onFault) {
        this.faults = faults;
        this.names = names;
        this.onFault = onFault;
    }

    /**
     * Starts to listen.
     *
     * @param listeners the port at which the node listens on the loopback address, for each of its own listeners
     * @throws IOException if an address is in use
     */
    public synchronized void open(Map<Endpoint, Integer> listeners) throws IOException {
        new IntroduceNode(faults.nodeId(), Set.copyOf(listeners.values())).applyTo(faults);
        NodeHost host = new NettyHost(
                "tidemark-proxy-" + faults.nodeId(), new SystemClock(), settings(), onFault, NodeJournal.NONE);
        NodeHost opened = faults.wrapDoor(host, names);
        door = opened;
        OtherNodes routed = new OtherNodes(host.network());
        others = routed;
        Map<Integer, String> known = Map.copyOf(routes);
        CompletableFuture<Void> listening = new CompletableFuture<>();
        host.loop().execute(() -> {
            try {
                for (Map.Entry<Endpoint, Integer> listener : listeners.entrySet()) {
                    opened.network().listen(listener.getKey(), toNode(host, listener.getKey(), listener.getValue()));
                }
                for (Map.Entry<Integer, String> route : known.entrySet()) {
                    routed.route(route.getKey(), route.getValue());
                }
                listening.complete(null);
            } catch (IOException e) {
                listening.completeExceptionally(e);
            }
        });
        try {
            listening.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw e;
        }
    }

    /** Returns the settings of the sockets. Idle connections are only closed by their ends. */
    private static SocketSettings settings() {
        return SocketSettings.of(BrokerConfigs.DEFINITION.parse(Map.of(
                BrokerConfigs.SOCKET_REQUEST_MAX_BYTES,
                Integer.toString(MAX_FRAME_BYTES),
                BrokerConfigs.CONNECTIONS_MAX_IDLE_MS,
                "-1")));
    }

    private Forwarding toNode(NodeHost host, Endpoint listener, int port) {
        Endpoint node = Endpoint.plaintext(LOOPBACK, port);
        Map<Integer, Network> networks = new HashMap<>();
        return new Forwarding((clientId, link) -> {
            NodeClientId other = NodeClientId.of(names.of(listener.listener(), clientId));
            if (other == null) {
                return host.network().connect(node, link);
            }
            link.purpose(other.purpose());
            Network network =
                    networks.computeIfAbsent(other.nodeId(), id -> faults.linksFrom(id, host, CONNECT_TIMEOUT_MS));
            return network.connect(node, link);
        });
    }

    /**
     * Forwards connections to some ports of the loopback address to another host.
     *
     * @param host the loopback address if the node at these ports does not run
     */
    public synchronized void route(Set<Integer> ports, String host) {
        ports.forEach(port -> routes.put(port, host));
        NodeHost opened = door;
        OtherNodes routed = others;
        if (opened != null && routed != null) {
            opened.loop()
                    .execute(() -> ports.forEach(port -> {
                        try {
                            routed.route(port, host);
                        } catch (IOException e) {
                            throw new UncheckedIOException("Cannot forward connections to the node at port " + port, e);
                        }
                    }));
        }
    }

    /** Closes all connections and listeners. On return the thread of the proxy has ended. */
    public synchronized void halt() {
        if (door != null) {
            door.halt();
        }
    }
}
