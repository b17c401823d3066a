package io.tidemark.internal.nodes.backends.existing;

import io.tidemark.broker.config.InvalidConfigException;
import io.tidemark.broker.config.ListenerSecurity;
import io.tidemark.broker.disk.FileSystemDisk;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.SaslAuthenticateRequest;
import io.tidemark.broker.protocol.message.SaslAuthenticateResponse;
import io.tidemark.broker.protocol.message.SaslHandshakeRequest;
import io.tidemark.broker.protocol.message.SaslHandshakeResponse;
import io.tidemark.broker.security.sasl.ClientExchange;
import io.tidemark.broker.security.sasl.PeerLogin;
import io.tidemark.broker.security.tls.TlsContext;
import io.tidemark.broker.text.UserText;
import io.tidemark.broker.types.SecurityProtocol;
import io.tidemark.internal.nodes.backends.apache.NodeClient;
import io.tidemark.internal.nodes.connection.NodeConnection;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Opens connections with TLS and a login, by the settings with which Kafka's clients connect to the same listener.
 *
 * @param tls the configuration of TLS, or null for none
 * @param login logs in on each connection, or null if the listener needs no login
 */
record ClientSecurity(@Nullable TlsContext tls, @Nullable PeerLogin login) implements NodeClient.Connector {
    private static final String PROTOCOL = "security.protocol";
    private static final String MECHANISM = "sasl.mechanism";
    private static final String LOGIN = "sasl.jaas.config";
    private static final List<String> MECHANISMS = List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER");

    /** Settings that name classes for Kafka's clients, which are not used here. */
    private static final List<String> CLASSES = List.of(
            "sasl.client.callback.handler.class",
            "sasl.login.callback.handler.class",
            "sasl.login.class",
            "security.providers",
            "ssl.engine.factory.class");

    private static final String CLIENT_ID = "tidemark-fixture";
    private static final short HANDSHAKE_VERSION = 1;
    private static final short AUTHENTICATE_VERSION = 2;

    /**
     * Reads the settings of clients. Those that do not concern security are ignored.
     *
     * @throws InvalidConfigException if a setting is wrong or not supported
     */
    static ClientSecurity of(Map<String, String> settings) {
        SecurityProtocol protocol = protocol(UserText.strip(settings.getOrDefault(PROTOCOL, "PLAINTEXT")));
        for (String name : CLASSES) {
            if (settings.containsKey(name)) {
                throw new InvalidConfigException("Client setting " + name + " is [" + settings.get(name)
                        + "], but the assertions connect without Kafka's clients and cannot use this class. They need a"
                        + " listener with TLS, or with a login by " + MECHANISMS.subList(0, 3));
            }
        }
        String mechanism = UserText.strip(settings.getOrDefault(MECHANISM, "GSSAPI"));
        if (protocol.hasLogin() && !MECHANISMS.contains(mechanism)) {
            throw new InvalidConfigException("Client setting " + MECHANISM + " is [" + mechanism
                    + "], by which the assertions cannot log in; use a listener with one of " + MECHANISMS);
        }
        SortedMap<String, String> ssl = new TreeMap<>(settings);
        ssl.keySet().removeIf(name -> !name.startsWith("ssl."));
        SortedMap<String, String> own = new TreeMap<>();
        if (settings.containsKey(LOGIN)) {
            own.put(mechanism.toLowerCase(Locale.ROOT) + "." + LOGIN, settings.get(LOGIN));
        }
        // Listeners of nodes have the same settings, because nodes are clients of each other.
        ListenerSecurity listener = new ListenerSecurity("clients", protocol, ssl, own);
        return new ClientSecurity(
                protocol.isEncrypted() ? TlsContext.ofPeers(listener, new FileSystemDisk()) : null,
                protocol.hasLogin() ? login(listener, mechanism) : null);
    }

    private static PeerLogin login(ListenerSecurity listener, String mechanism) {
        try {
            return PeerLogin.of(listener, mechanism, MECHANISM, System::currentTimeMillis, new SecureRandom());
        } catch (InvalidConfigException e) {
            // The user has written the name without the prefix of a listener.
            String prefix = listener.nameOf(mechanism.toLowerCase(Locale.ROOT) + ".");
            throw new InvalidConfigException(String.valueOf(e.getMessage()).replace(prefix, ""));
        }
    }

    private static SecurityProtocol protocol(String name) {
        try {
            return SecurityProtocol.valueOf(name.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw new InvalidConfigException("Client setting " + PROTOCOL + " is [" + name + "]; expected one of "
                    + List.of(SecurityProtocol.values()));
        }
    }

    @Override
    public NodeConnection open(String address, int timeoutMs) throws IOException {
        NodeConnection connection = NodeConnection.open(address, timeoutMs, tls);
        if (login != null) {
            try {
                logIn(connection, login);
            } catch (IOException | RuntimeException e) {
                connection.close();
                throw new IOException("the login by " + login.mechanism() + " has failed: " + e.getMessage(), e);
            }
        }
        return connection;
    }

    private static void logIn(NodeConnection connection, PeerLogin login) throws IOException {
        SaslHandshakeResponse handshake = (SaslHandshakeResponse) connection.ask(
                ApiKey.SASL_HANDSHAKE,
                HANDSHAKE_VERSION,
                CLIENT_ID,
                new SaslHandshakeRequest().setMechanism(login.mechanism()));
        if (handshake.errorCode() != ErrorCode.NONE.code()) {
            throw new IOException("the listener only enables " + handshake.mechanisms());
        }
        ClientExchange exchange = login.exchanges().get();
        byte @Nullable [] token = exchange.first();
        while (token != null) {
            SaslAuthenticateResponse response = (SaslAuthenticateResponse) connection.ask(
                    ApiKey.SASL_AUTHENTICATE,
                    AUTHENTICATE_VERSION,
                    CLIENT_ID,
                    new SaslAuthenticateRequest().setAuthBytes(token));
            if (response.errorCode() != ErrorCode.NONE.code()) {
                throw new IOException(String.valueOf(response.errorMessage()));
            }
            token = exchange.next(response.authBytes());
            if (token == null && response.sessionLifetimeMs() > 0) {
                connection.endSessionAfter(response.sessionLifetimeMs());
            }
        }
    }
}
