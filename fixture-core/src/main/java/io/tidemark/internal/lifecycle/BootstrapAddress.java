package io.tidemark.internal.lifecycle;

import io.tidemark.broker.types.HostPort;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.node.ClusterListeners;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.internal.nodes.ports.PortRelay;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** One address for all brokers, like that of a load balancer. It gives new connections to them in turn. Thread-safe. */
final class BootstrapAddress implements AutoCloseable {
    private final int port;
    private final ClusterNodes nodes;
    private final Predicate<Node> isHealthy;
    private final AtomicLong connections = new AtomicLong();

    /** The last of these brokers gets all connections, whatever its state. */
    private final Deque<Node> pinned = new ConcurrentLinkedDeque<>();

    private final PortRelay relay;

    BootstrapAddress(int port, ClusterNodes nodes, Predicate<Node> isHealthy) {
        this.port = port;
        this.nodes = nodes;
        this.isHealthy = isHealthy;
        try {
            this.relay = new PortRelay(port, this::nextTarget);
        } catch (IOException e) {
            throw new ClusterException("Could not listen at the bootstrap address " + this + ": " + e, e);
        }
    }

    private InetSocketAddress nextTarget() {
        long number = connections.getAndIncrement();
        Node broker = pinned.peekLast();
        if (broker == null) {
            List<Node> all = nodes.brokers();
            List<Node> healthy = all.stream().filter(isHealthy).toList();
            List<Node> choice = healthy.isEmpty() ? all : healthy;
            broker = choice.get(Math.floorMod(number, choice.size()));
        }
        String bound = broker.boundAddress(broker.listeners().main());
        return new InetSocketAddress(ClusterListeners.HOST, HostPort.portOf(bound));
    }

    int port() {
        return port;
    }

    void pin(Node broker) {
        pinned.add(broker);
    }

    void unpin(Node broker) {
        pinned.removeLastOccurrence(broker);
    }

    /** Returns a counter of the connections that arrive after this call. */
    LongSupplier connectionsFromNow() {
        long before = connections.get();
        return () -> connections.get() - before;
    }

    @Override
    public void close() {
        relay.close();
    }

    /** Returns the {@code host:port}. */
    @Override
    public String toString() {
        return ClusterListeners.HOST + ":" + port;
    }
}
