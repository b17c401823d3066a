package io.tidemark.internal.nodes.backends.apache;

import io.tidemark.broker.BrokerConfig;
import io.tidemark.broker.BrokerConfig.ListenerConfig;
import io.tidemark.broker.network.PortReservation;
import io.tidemark.broker.types.Endpoint;
import io.tidemark.broker.types.HostPort;
import io.tidemark.internal.nodes.backends.NodeSpec;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The ports at which a node of Apache Kafka listens behind its proxy. They are reserved until the node has ended. A
 * listener with TLS has no proxy, because a proxy cannot read its requests.
 */
final class NodePorts implements Closeable {
    private static final String LOOPBACK = "127.0.0.1";

    private final Map<Endpoint, PortReservation> reserved = new LinkedHashMap<>();
    private final Map<String, String> behindProxy = new HashMap<>();

    /** @param first the first of the ports to take; 0 for any free ports */
    NodePorts(BrokerConfig config, int first) {
        try {
            for (ListenerConfig bound : config.listeners()) {
                Endpoint listener =
                        new Endpoint(bound.name(), bound.host(), bound.port(), config.securityProtocol(bound.name()));
                if (!listener.securityProtocol().isEncrypted()) {
                    PortReservation port = PortReservation.reserve(LOOPBACK, first == 0 ? 0 : first + reserved.size());
                    reserved.put(listener, port);
                    behindProxy.put(bound.name(), LOOPBACK + ":" + port.port());
                }
            }
        } catch (IOException e) {
            close();
            throw new UncheckedIOException("Cannot reserve the ports of node " + config.nodeId(), e);
        }
    }

    /** Returns the port behind the proxy for each listener that has one. */
    Map<Endpoint, Integer> byListener() {
        Map<Endpoint, Integer> ports = new LinkedHashMap<>();
        reserved.forEach((listener, port) -> ports.put(listener, port.port()));
        return ports;
    }

    /** Returns the host and port at which the node itself listens. */
    String addressOf(ListenerConfig bound) {
        return behindProxy.getOrDefault(bound.name(), new HostPort(bound.host(), bound.port()).toString());
    }

    /** Returns the configuration of the node behind its proxy. */
    NodeSpec applyTo(NodeSpec spec) {
        return spec.listeningAt((name, address) -> behindProxy.getOrDefault(name, address));
    }

    @Override
    public void close() {
        for (PortReservation port : reserved.values()) {
            try {
                port.close();
            } catch (IOException e) {
                throw new UncheckedIOException("Cannot release port " + port.port(), e);
            }
        }
    }
}
