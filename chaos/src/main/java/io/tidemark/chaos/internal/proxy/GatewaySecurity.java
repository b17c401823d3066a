package io.tidemark.chaos.internal.proxy;

import io.tidemark.Cluster;
import io.tidemark.broker.SystemEnvironment;
import io.tidemark.broker.config.ListenerSecurity;
import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.security.tls.TlsContext;
import io.tidemark.broker.time.SystemClock;
import io.tidemark.broker.types.Endpoint;
import io.tidemark.broker.types.KafkaPrincipal;
import io.tidemark.broker.types.SecurityProtocol;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Defines how gateways accept clients and connect to brokers, so that the brokers see the users of the application. The
 * gateways decrypt the requests and encrypt them again. They forward logins unchanged.
 *
 * @param protocol the security protocol of both sides
 * @param contexts the TLS configurations by listener name; empty without TLS
 */
record GatewaySecurity(SecurityProtocol protocol, Map<String, TlsContext> contexts) {
    private static final String CLIENTS = "GATEWAY";
    private static final String BROKERS = "BROKER";

    GatewaySecurity {
        contexts = Map.copyOf(contexts);
    }

    static GatewaySecurity of(Cluster cluster) {
        Map<String, String> client = cluster.clientConfig();
        SecurityProtocol protocol = SecurityProtocol.valueOf(client.getOrDefault("security.protocol", "PLAINTEXT"));
        Map<String, TlsContext> contexts = new HashMap<>();
        if (protocol.isEncrypted()) {
            Disk disk = new SystemEnvironment(new SystemClock(), 0).disk(0);
            Map<String, String> server = cluster.serverConfig(Gateway.HOST);
            contexts.put(CLIENTS, context(server, disk));
            Map<String, String> anonymous = new HashMap<>(server);
            boolean hasKey = client.containsKey("ssl.keystore.type");
            // The client may have its stores in files.
            anonymous
                    .keySet()
                    .removeIf(
                            name -> name.startsWith("ssl.truststore.") || (hasKey && name.startsWith("ssl.keystore.")));
            anonymous.putAll(client);
            contexts.put(nameFor(KafkaPrincipal.ANONYMOUS), context(anonymous, disk));
            if (hasKey) {
                // The user is the name in the certificate, so each user needs connections with the own certificate.
                cluster.users()
                        .names()
                        .forEach(user -> contexts.put(
                                nameFor(new KafkaPrincipal("User", user)), context(cluster.clientConfig(user), disk)));
            }
        }
        return new GatewaySecurity(protocol, contexts);
    }

    private static TlsContext context(Map<String, String> config, Disk disk) {
        // A listener refuses some of the other settings of a client, for example its login handler.
        SortedMap<String, String> tls = new TreeMap<>(config);
        tls.keySet().removeIf(name -> !name.startsWith("ssl."));
        return TlsContext.of(new ListenerSecurity(CLIENTS, SecurityProtocol.SSL, tls, new TreeMap<>()), disk);
    }

    private static String nameFor(KafkaPrincipal client) {
        return BROKERS + " for " + client;
    }

    /** Returns the address at which a gateway accepts clients. */
    Endpoint clients() {
        return new Endpoint(CLIENTS, Gateway.HOST, 0, protocol);
    }

    /**
     * Returns the address at which a gateway connects to a broker.
     *
     * @param client the principal of the client's certificate
     */
    Endpoint broker(String host, int port, KafkaPrincipal client) {
        return new Endpoint(nameFor(client), host, port, protocol);
    }
}
