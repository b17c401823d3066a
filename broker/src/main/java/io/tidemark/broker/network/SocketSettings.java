package io.tidemark.broker.network;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.config.InvalidConfigException;
import io.tidemark.broker.security.tls.TlsContext;
import io.tidemark.broker.transport.ConnectionLimits;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/**
 * The settings of a node's sockets, and the limits for incoming requests and connections. Each one has a Kafka
 * property.
 *
 * @param maxFrameBytes {@code socket.request.max.bytes}: the maximum size of a request
 * @param maxFramesBytes {@code queued.max.request.bytes}: the maximum memory for the requests of all clients; -1 for
 *     an eighth of the heap
 * @param sendBufferBytes {@code socket.send.buffer.bytes}; -1 for the system's default
 * @param receiveBufferBytes {@code socket.receive.buffer.bytes}; -1 for the system's default
 * @param backlog {@code socket.listen.backlog.size}: how many connections may wait to be accepted
 * @param connectTimeoutMs {@code socket.connection.setup.timeout.ms}: the timeout for connecting to another node
 * @param maxIdleMs {@code connections.max.idle.ms}: a connection without traffic for this long is closed; never if
 *     negative
 * @param connections the limits for the connections of each listener, until they are changed
 * @param tls the TLS configuration of each listener that uses it, by its name. The map may change; it then applies to new
 *     connections
 */
public record SocketSettings(
        int maxFrameBytes,
        long maxFramesBytes,
        int sendBufferBytes,
        int receiveBufferBytes,
        int backlog,
        int connectTimeoutMs,
        long maxIdleMs,
        ConnectionLimits connections,
        Map<String, TlsContext> tls) {
    /** Uses the system's default size for a socket buffer. */
    static final int SYSTEM_DEFAULT = -1;

    public SocketSettings {
        tls = Collections.unmodifiableMap(tls);
    }

    /** Returns the default settings with another maximum frame size. */
    public static SocketSettings ofFrames(int maxFrameBytes) {
        return of(BrokerConfigs.DEFINITION.parse(
                Map.of(BrokerConfigs.SOCKET_REQUEST_MAX_BYTES, Integer.toString(maxFrameBytes))));
    }

    /**
     * Reads the settings from a node's configuration.
     *
     * @throws InvalidConfigException if a value is invalid
     */
    public static SocketSettings of(ConfigValues values) {
        return new SocketSettings(
                values.intValue(BrokerConfigs.SOCKET_REQUEST_MAX_BYTES),
                values.longValue(BrokerConfigs.QUEUED_MAX_REQUEST_BYTES),
                values.intValue(BrokerConfigs.SOCKET_SEND_BUFFER_BYTES),
                values.intValue(BrokerConfigs.SOCKET_RECEIVE_BUFFER_BYTES),
                values.intValue(BrokerConfigs.SOCKET_LISTEN_BACKLOG_SIZE),
                (int) values.longValue(BrokerConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MS),
                values.longValue(BrokerConfigs.CONNECTIONS_MAX_IDLE_MS),
                connectionLimits(values),
                Map.of());
    }

    /**
     * Reads the limits for connections. Looks up the hosts in {@code max.connections.per.ip.overrides}, which may take
     * a while.
     *
     * @throws InvalidConfigException if a host is unknown
     */
    public static ConnectionLimits connectionLimits(ConfigValues values) {
        return new ConnectionLimits(
                values.intValue(BrokerConfigs.MAX_CONNECTIONS),
                values.ofListeners(BrokerConfigs.MAX_CONNECTIONS),
                values.intValue(BrokerConfigs.MAX_CONNECTIONS_PER_IP),
                overrides(values.stringValue(BrokerConfigs.MAX_CONNECTIONS_PER_IP_OVERRIDES)));
    }

    /** Returns these settings with the TLS configuration of listeners. */
    public SocketSettings withTls(Map<String, TlsContext> contexts) {
        return new SocketSettings(
                maxFrameBytes,
                maxFramesBytes,
                sendBufferBytes,
                receiveBufferBytes,
                backlog,
                connectTimeoutMs,
                maxIdleMs,
                connections,
                contexts);
    }

    private static Map<InetAddress, Integer> overrides(String text) {
        Map<InetAddress, Integer> overrides = new HashMap<>();
        for (String entry : text.split(",", -1)) {
            if (entry.isBlank()) {
                continue;
            }
            int colon = entry.lastIndexOf(':');
            try {
                overrides.put(
                        InetAddress.getByName(entry.substring(0, colon).trim()),
                        Integer.valueOf(entry.substring(colon + 1).trim()));
            } catch (UnknownHostException | NumberFormatException e) {
                throw new InvalidConfigException("Config " + BrokerConfigs.MAX_CONNECTIONS_PER_IP_OVERRIDES
                        + " has an entry [" + entry + "] with an unknown host or too large a count; expected"
                        + " HOST:COUNT, as in 127.0.0.1:100");
            }
        }
        return overrides;
    }
}
