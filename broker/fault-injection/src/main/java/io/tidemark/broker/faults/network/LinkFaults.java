package io.tidemark.broker.faults.network;

import io.tidemark.broker.transport.NodeHost;
import io.tidemark.broker.types.Endpoint;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Cuts the links that nodes open to other nodes of their cluster. A cut link behaves like TCP over a network that loses every packet.
 * Nothing is refused or closed, and connection attempts time out. When the cut is healed, everything sent meanwhile
 * arrives, unless one end has closed the link by then, or the sender has ended.
 *
 * <p>Cuts cover the links between nodes, in both directions, but not the links of clients. Safe from any thread.
 */
public final class LinkFaults {
    private static final String LOOPBACK = "127.0.0.1";

    /** The node that listens on each port. The port is enough, because all nodes run on one machine. */
    private final Map<Integer, Integer> listening = new ConcurrentHashMap<>();

    /** The hosts of nodes that are not on the loopback address of this one, by their ports. */
    private final Map<Integer, String> hosts = new ConcurrentHashMap<>();

    private final List<Hold> holds = new CopyOnWriteArrayList<>();
    private final List<FaultyNetwork> networks = new CopyOnWriteArrayList<>();

    /** Wraps a node's host so that holds apply to its links to other nodes. */
    public NodeHost on(int nodeId, NodeHost host, int connectTimeoutMs) {
        return new FaultyHost(host, new FaultyNetwork(nodeId, host.network(), host.loop(), this, connectTimeoutMs));
    }

    /** Holds back all traffic in a scope until the hold is released. */
    public Hold hold(LinkScope scope) {
        return hold(scope, (from, to, purpose) -> {});
    }

    /**
     * Holds back traffic like {@link #hold(LinkScope)} and reports each frame and connection attempt that it affects.
     */
    public Hold hold(LinkScope scope, TriggerListener listener) {
        Hold hold = new Hold(scope, listener);
        holds.add(hold);
        return hold;
    }

    boolean isHeld(int from, int to, int opener, String purpose) {
        for (Hold hold : holds) {
            if (hold.scope.covers(from, to, opener, purpose)) {
                return true;
            }
        }
        return false;
    }

    void recordTrigger(int from, int to, int opener, String purpose) {
        for (Hold hold : holds) {
            if (hold.scope.covers(from, to, opener, purpose)) {
                hold.triggerCount.incrementAndGet();
                hold.listener.onTriggered(from, to, purpose);
            }
        }
    }

    /** Registers the port of a node of the cluster. Only links to registered ports can be cut. */
    public void nodeListens(int port, int nodeId) {
        listening.put(port, nodeId);
    }

    /** Returns the node that listens on a port, or -1 if no node of the cluster ever did. */
    int nodeAt(int port) {
        return listening.getOrDefault(port, -1);
    }

    /** Redirects the links to a port of the loopback address to the same port of another host. */
    public void route(int port, String host) {
        hosts.put(port, host);
    }

    /** Returns the address that a link to an endpoint really connects to. */
    Endpoint routed(Endpoint to) {
        String host = to.host().equals(LOOPBACK) ? hosts.get(to.port()) : null;
        return host == null ? to : new Endpoint(to.listener(), host, to.port(), to.securityProtocol());
    }

    /** Discards the traffic of a node that has ended, on the links on which it is held now. */
    public void dropHeldTraffic(int senderId) {
        networks.forEach(network -> network.dropHeldTraffic(senderId));
    }

    void attach(FaultyNetwork network) {
        networks.add(network);
    }

    void detach(FaultyNetwork network) {
        networks.remove(network);
    }

    /**
     * Receives a call for each frame or connection attempt that a hold affects, on the affected node's thread. Must
     * not block.
     */
    @FunctionalInterface
    public interface TriggerListener {
        /**
         * Called when a frame or a connection attempt is held back.
         *
         * @param from the id of the sending node, or -1 if it is unknown
         * @param to the id of the receiving node, or -1 if it is unknown
         * @param purpose the purpose of the link
         */
        void onTriggered(int from, int to, String purpose);
    }

    /** A scope of traffic that is held back until it is released. Safe from any thread. */
    public final class Hold {
        private final LinkScope scope;
        private final TriggerListener listener;
        private final AtomicLong triggerCount = new AtomicLong();

        private Hold(LinkScope scope, TriggerListener listener) {
            this.scope = scope;
            this.listener = listener;
        }

        /**
         * Returns how many frames and connection attempts were held back; 0 means that the hold never had any effect.
         */
        public long triggerCount() {
            return triggerCount.get();
        }

        /** Returns whether the hold is not released yet. */
        public boolean isActive() {
            return holds.contains(this);
        }

        /** Releases the held traffic, in order, and lets all further traffic pass. Calling it again has no effect. */
        public void release() {
            if (holds.remove(this)) {
                networks.forEach(FaultyNetwork::onRelease);
            }
        }

        @Override
        public String toString() {
            return "hold " + scope + ", triggered " + triggerCount() + " times";
        }
    }
}
