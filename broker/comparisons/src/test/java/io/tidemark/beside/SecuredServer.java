package io.tidemark.beside;

import io.tidemark.internal.content.security.ClusterSecurity;
import io.tidemark.internal.content.security.SecuritySpec;
import io.tidemark.security.Security;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;

/**
 * One broker of Tidemark or Apache Kafka with listeners for every kind of login. Both have the same settings.
 *
 * <pre>
 *   PLAINTEXT  no login              MUTUAL   TLS with a client certificate
 *   TLS        TLS without a login   SASL     all mechanisms           SASLTLS  the same over TLS
 * </pre>
 */
final class SecuredServer implements AutoCloseable {
    static final String TLS = "TLS";
    static final String MUTUAL = "MUTUAL";
    static final String SASL = "SASL";
    static final String SASL_TLS = "SASLTLS";

    private static final String MODULES = "org.apache.kafka.common.security.";
    private static final Map<String, String> LISTENERS =
            Map.of(TLS, "SSL", MUTUAL, "SSL", SASL, "SASL_PLAINTEXT", SASL_TLS, "SASL_SSL");

    private final ClusterSecurity certificates =
            new ClusterSecurity(new SecuritySpec(Security.MUTUAL_TLS, Map.of("Billing", "")));
    private final DataFolder folder;
    private final ServerProcess process;

    private SecuredServer(Path parent, boolean isKafka) throws Exception {
        List<String> settings = new ArrayList<>(List.of(
                "delegation.token.secret.key=key",
                "connections.max.reauth.ms=3600000",
                "sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER",
                "listener.name.mutual.ssl.client.auth=required",
                "listener.name.mutual.ssl.principal.mapping.rules=RULE:^CN=(.*)$/$1/L"));
        certificates.serverConfig(List.of("127.0.0.1")).forEach((name, value) -> {
            if (!name.startsWith("ssl.client") && !name.startsWith("ssl.principal")) {
                settings.add(name + "=" + value.replace("\n", "\\n"));
            }
        });
        for (String listener : List.of("sasl", "sasltls")) {
            String prefix = "listener.name." + listener + ".";
            settings.add(prefix + "plain.sasl.jaas.config=" + MODULES
                    + "plain.PlainLoginModule required user_alice=\"alice-secret\" user_bob=\"bob-secret\";");
            settings.add(prefix + "scram-sha-256.sasl.jaas.config=" + MODULES + "scram.ScramLoginModule required;");
            settings.add(prefix + "scram-sha-512.sasl.jaas.config=" + MODULES + "scram.ScramLoginModule required;");
            settings.add(prefix + "oauthbearer.sasl.jaas.config=" + MODULES
                    + "oauthbearer.OAuthBearerLoginModule required;");
        }
        folder = new DataFolder(parent, true, settings, LISTENERS);
        if (isKafka) {
            folder.formatByKafka();
        }
        process = isKafka ? folder.serveByKafka() : folder.serveByOurs();
    }

    static SecuredServer ofKafka(Path parent) throws Exception {
        return new SecuredServer(parent, true);
    }

    static SecuredServer ofOurs(Path parent) throws Exception {
        return new SecuredServer(parent, false);
    }

    /** Returns an address without a login. */
    String address() {
        return folder.bootstrapServers();
    }

    String address(String listener) {
        return folder.address(listener);
    }

    /** Returns an admin client that does not log in. */
    Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", address()));
    }

    /** Returns the settings of a client without a login, which trusts the broker. */
    Map<String, Object> client(String listener) {
        Map<String, Object> settings = new HashMap<>(Map.of(
                "bootstrap.servers",
                address(listener),
                "security.protocol",
                LISTENERS.get(listener),
                "ssl.endpoint.identification.algorithm",
                "",
                "request.timeout.ms",
                "20000"));
        certificates.clientConfig("Billing").forEach((name, value) -> {
            if (name.startsWith("ssl.truststore")) {
                settings.put(name, value);
            }
        });
        return settings;
    }

    /** Returns the settings of a client with a certificate for the user Billing. */
    Map<String, Object> clientWithCertificate() {
        Map<String, Object> settings = client(MUTUAL);
        settings.putAll(certificates.clientConfig("Billing"));
        return settings;
    }

    /**
     * Returns the settings of a client that logs in by SASL.
     *
     * @param module the login module without its package, with its options
     */
    Map<String, Object> client(String listener, String mechanism, String module) {
        Map<String, Object> settings = client(listener);
        settings.put("sasl.mechanism", mechanism);
        settings.put("sasl.jaas.config", MODULES + module + ";");
        return settings;
    }

    Map<String, Object> plain(String listener, String user, String password) {
        return client(listener, "PLAIN", "plain.PlainLoginModule required " + login(user, password));
    }

    Map<String, Object> scram(String listener, String mechanism, String user, String password) {
        return client(listener, mechanism, "scram.ScramLoginModule required " + login(user, password));
    }

    Map<String, Object> token(String listener, String claims) {
        return client(listener, "OAUTHBEARER", "oauthbearer.OAuthBearerLoginModule required " + claims);
    }

    private static String login(String user, String password) {
        return "username=\"" + user + "\" password=\"" + password + "\"";
    }

    @Override
    public void close() throws Exception {
        process.close();
        folder.close();
        certificates.close();
    }
}
