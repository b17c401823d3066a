package io.tidemark.conformance.cluster;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.network.PortReservation;
import io.tidemark.internal.support.failures.Closing;
import io.tidemark.settings.BackendType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import javax.security.auth.login.Configuration;
import kafka.server.KafkaConfig;
import kafka.server.SharedServer;

/** Gives the listeners of a node their logins, and ports that stay the same when it restarts. */
final class NodeListeners {
    private static final String HOST = "localhost";

    /** The fixture inspects a broker of Apache Kafka through the listener for other brokers, and does not log in. */
    private static final String WITHOUT_LOGIN = "REPLICATION";

    private final Map<String, Integer> ports = new LinkedHashMap<>();
    private final List<PortReservation> reservations = new ArrayList<>();
    private final List<ServerSocketChannel> socketsOfKit = new ArrayList<>();

    NodeListeners(SharedServer server) {
        KafkaConfig config = server.brokerConfig();
        for (String listener : config.getList(BrokerConfigs.LISTENERS)) {
            String name = listener.substring(0, listener.indexOf(':'));
            ports.put(name, config.controllerListenerNames().contains(name) ? takeOver(server, name) : reserve());
        }
        if (BackendType.DEFAULT.resolved() == BackendType.APACHE_KAFKA
                && config.getList(BrokerConfigs.PROCESS_ROLES).contains("broker")
                && !config.interBrokerSecurityProtocol().name.equals("PLAINTEXT")) {
            ports.put(WITHOUT_LOGIN, reserve());
        }
    }

    /** Returns the port that the kit has bound for a controller, and has already written into the configs of all nodes. */
    private int takeOver(SharedServer server, String listener) {
        try {
            ServerSocketChannel bound =
                    server.socketFactory().openServerSocket(listener, new InetSocketAddress(HOST, 0), 1, -1);
            socketsOfKit.add(bound);
            return bound.socket().getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot get the port of controller " + server.nodeId(), e);
        }
    }

    private int reserve() {
        try {
            PortReservation reservation = PortReservation.reserve(HOST, 0);
            reservations.add(reservation);
            return reservation.port();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Set<String> names() {
        return ports.keySet();
    }

    int port(String listener) {
        return Objects.requireNonNull(ports.get(listener), () -> "No listener [" + listener + "] among " + names());
    }

    void addTo(Map<String, String> settings) {
        settings.put(
                BrokerConfigs.LISTENERS, names().stream().map(this::address).collect(Collectors.joining(",")));
        for (String name : names()) {
            settings.computeIfPresent(
                    BrokerConfigs.ADVERTISED_LISTENERS,
                    (config, all) -> all.replace(name + "://" + HOST + ":0", address(name)));
        }
        if (ports.containsKey(WITHOUT_LOGIN)) {
            settings.put(BrokerConfigs.INTER_BROKER_LISTENER_NAME, WITHOUT_LOGIN);
            settings.merge(
                    BrokerConfigs.LISTENER_SECURITY_PROTOCOL_MAP, "," + WITHOUT_LOGIN + ":PLAINTEXT", String::concat);
        }
        if (System.getProperty("java.security.auth.login.config") != null) {
            JaasLogins.addTo(settings, Configuration::getConfiguration);
        }
    }

    private String address(String listener) {
        return listener + "://" + HOST + ":" + port(listener);
    }

    /** Frees the ports for the node. The kit needs its sockets until it has created all servers. */
    void closeSocketsOfKit() {
        Closing closing = new Closing();
        socketsOfKit.forEach(closing::run);
        closing.rethrow("close a socket of the test kit");
    }

    void close() {
        closeSocketsOfKit();
        Closing closing = new Closing();
        reservations.forEach(closing::run);
        closing.rethrow("give a port back");
    }
}
