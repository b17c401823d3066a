package io.tidemark.internal.content.security;

import io.tidemark.broker.types.SecurityProtocol;
import io.tidemark.internal.content.layout.SaslMechanisms;
import io.tidemark.internal.content.security.CertificateAuthority.Identity;
import io.tidemark.internal.support.names.MissingLibraries;
import io.tidemark.security.Security;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The certificates and users of a running cluster, and the configs of its brokers and clients. Thread-safe.
 *
 * <pre>{@code
 * ClusterSecurity security = new ClusterSecurity(spec);
 * Map<String, String> settings = security.clientConfig("billing");
 * }</pre>
 */
public final class ClusterSecurity implements AutoCloseable {
    private static final String MODULES = "org.apache.kafka.common.security.";
    private static final String TOKEN_CLASSES = MODULES + "oauthbearer.OAuthBearer";

    /** Names at which clients in this JVM, in containers and on other machines reach a broker. */
    private static final Collection<String> HOSTS =
            List.of("localhost", "127.0.0.1", "::1", "host.docker.internal", "host.testcontainers.internal");

    private static final Pattern OWN_STORE = Pattern.compile("ssl\\.(key|trust)store\\.");

    /** The name in the certificates of brokers. */
    private static final String BROKER = "broker";

    /** The name with which nodes log in to controllers. */
    private static final String NODE_USER = "tidemark-node";

    private final SecuritySpec spec;
    private final Security security;
    private final Map<String, String> passwords;
    private final Map<String, Identity> certificates = new LinkedHashMap<>();
    private final Set<String> brokerHosts = new TreeSet<>(HOSTS);
    private @Nullable ClientStores stores;
    private @Nullable CertificateAuthority authority;
    private @Nullable TokenServer tokenServer;

    public ClusterSecurity(SecuritySpec spec) {
        this.spec = spec;
        this.security = spec.security();
        this.passwords = new LinkedHashMap<>(spec.users());
    }

    /**
     * Makes the settings of clients name files, instead of containing their keys and certificates.
     *
     * @param type {@code PKCS12}, {@code JKS} or {@code PEM}
     */
    public synchronized void writeStores(String type, Path folder) {
        stores = new ClientStores(type, folder);
    }

    public Security security() {
        return security;
    }

    /** Warns on the console if the clients in this JVM lack a library for the cluster's login. */
    public void warnOfMissingLibraries() {
        if (!security.mechanism().isEmpty()) {
            MissingLibraries.ofProject().warnOfSaslLogin();
        }
        if (security.mechanism().equals("OAUTHBEARER")) {
            MissingLibraries.ofProject().warnOfTokenLogin(hasTokenServer(security));
        }
    }

    private CertificateAuthority authority() {
        if (authority == null) {
            authority = CertificateAuthority.create("Tidemark test cluster");
        }
        return authority;
    }

    private TokenServer tokenServer() {
        if (tokenServer == null) {
            tokenServer = TokenServer.start(this::isPassword);
        }
        return tokenServer;
    }

    private synchronized boolean isPassword(String user, String password) {
        return password.equals(passwords.get(user));
    }

    /**
     * Adds the configs of a broker whose listeners may have different security protocols. Configs that are present stay.
     *
     * @param protocols the protocols of the listeners for clients, by their names
     */
    public synchronized void addToBroker(
            Map<String, String> properties, Map<String, String> protocols, Collection<String> advertisedHosts) {
        boolean isEncrypted = security.isEncrypted()
                || (protocols.values().stream()
                                .anyMatch(name -> SecurityProtocol.valueOf(name).isEncrypted())
                        && properties.keySet().stream().noneMatch(OWN_STORE.asPredicate()));
        if (isEncrypted && !properties.containsKey("ssl.keystore.location")) {
            brokerHosts.addAll(advertisedHosts);
            TreeSet<String> hosts = new TreeSet<>(HOSTS);
            hosts.addAll(advertisedHosts);
            Identity broker = certificates.computeIfAbsent(
                    "broker at " + hosts, name -> authority().issue(BROKER, hosts));
            addIdentity(properties, broker);
        }
        if (isEncrypted) {
            addClientAuthentication(properties);
        }
        if (!security.mechanism().isEmpty()) {
            properties.putIfAbsent("sasl.enabled.mechanisms", security.mechanism());
        }
        protocols.forEach((listener, protocol) -> {
            if (security.hasUsers() && SecurityProtocol.valueOf(protocol).hasLogin()) {
                addLogins(properties, listener);
            }
        });
    }

    private void addLogins(Map<String, String> properties, String listener) {
        for (String mechanism : SaslMechanisms.of(listener, properties, security.mechanism())) {
            String prefix = SaslMechanisms.prefix(listener) + mechanism.toLowerCase(Locale.ROOT) + ".";
            properties.putIfAbsent(prefix + "sasl.jaas.config", loginOfBroker(mechanism));
            if (hasTokenServer(security) && mechanism.equals(security.mechanism())) {
                addTokenCheck(properties, prefix);
            }
        }
    }

    /** Issues another certificate for all brokers. */
    public synchronized Identity brokerIdentity() {
        return authority().issue(BROKER, brokerHosts);
    }

    /** Issues a certificate for all brokers that has expired. */
    public synchronized Identity expiredBrokerIdentity() {
        return authority().issueExpired(BROKER, brokerHosts);
    }

    /** Issues a certificate for all brokers by an authority that clients do not trust. */
    public synchronized Identity unknownBrokerIdentity() {
        return CertificateAuthority.create("Unknown authority").issue(BROKER, brokerHosts);
    }

    /**
     * Sets whether the OAuth server issues tokens.
     *
     * @throws IllegalStateException if the cluster has none
     */
    public synchronized void issueTokens(boolean isIssuing) {
        if (!hasTokenServer(security)) {
            throw new IllegalStateException("A cluster with security " + security
                    + " has no OAuth server; start it with " + Security.OAUTHBEARER_SIGNED);
        }
        tokenServer().issueTokens(isIssuing);
    }

    /** Lets the OAuth server issue tokens again, if one runs. */
    public synchronized void healTokenServer() {
        if (tokenServer != null) {
            tokenServer.issueTokens(true);
        }
    }

    /** Returns the module for the logins of clients. For PLAIN, it contains all users. */
    private String loginOfBroker(String mechanism) {
        StringBuilder login = new StringBuilder(module(mechanism)).append(" required");
        if (mechanism.equals("PLAIN")) {
            addUsers(login, spec.users());
        }
        return login.append(';').toString();
    }

    private static String module(String mechanism) {
        String name = mechanism.startsWith("SCRAM")
                ? "scram.ScramLoginModule"
                : mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "oauthbearer.OAuthBearerLoginModule";
        return MODULES + name;
    }

    /**
     * Lets the nodes log in to controllers as a super user. Clients of the listener log in by the same mechanism with
     * the names and passwords of the cluster's users.
     *
     * @return the security protocol of the listener
     */
    public synchronized String addControllerLogin(Map<String, String> properties, String listener) {
        String password = SecuritySpec.defaultPassword(NODE_USER);
        StringBuilder login = new StringBuilder(MODULES + "plain.PlainLoginModule required username=" + NODE_USER
                + " password=" + password + " user_" + NODE_USER + "=" + password);
        addUsers(login, passwords);
        String prefix = "listener.name." + listener.toLowerCase(Locale.ROOT) + ".";
        properties.put(prefix + "sasl.enabled.mechanisms", "PLAIN");
        properties.put(prefix + "plain.sasl.jaas.config", login + ";");
        properties.put("sasl.mechanism.controller.protocol", "PLAIN");
        properties.merge("super.users", "User:" + NODE_USER, (users, node) -> users + ";" + node);
        return SecurityProtocol.SASL_PLAINTEXT.name();
    }

    private static void addUsers(StringBuilder login, Map<String, String> users) {
        users.forEach((user, password) ->
                login.append(' ').append(quoted("user_" + user)).append('=').append(quoted(password)));
    }

    private void addTokenCheck(Map<String, String> properties, String prefix) {
        properties.putIfAbsent(
                "sasl.oauthbearer.jwks.endpoint.url", tokenServer().keysUrl());
        properties.putIfAbsent("sasl.oauthbearer.expected.issuer", tokenServer().issuer());
        properties.putIfAbsent("sasl.oauthbearer.expected.audience", TokenIssuer.AUDIENCE);
        properties.putIfAbsent(
                prefix + "sasl.server.callback.handler.class", TOKEN_CLASSES + "ValidatorCallbackHandler");
    }

    /**
     * Returns Kafka's configs for a server that the clients of the cluster trust like a broker, with a key and a
     * certificate of its own. Empty if the connections of clients are not encrypted.
     *
     * @param hosts the host names and IP addresses at which clients reach the server
     */
    public synchronized Map<String, String> serverConfig(Collection<String> hosts) {
        Map<String, String> config = new LinkedHashMap<>();
        if (security.isEncrypted()) {
            addIdentity(config, authority().issue("server", hosts));
            addClientAuthentication(config);
        }
        return config;
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    private static void addIdentity(Map<String, String> config, Identity identity) {
        config.put("ssl.keystore.type", "PEM");
        config.put("ssl.keystore.key", identity.key());
        config.put("ssl.keystore.certificate.chain", identity.certificate());
    }

    private void addClientAuthentication(Map<String, String> config) {
        if (security == Security.MUTUAL_TLS) {
            config.putIfAbsent("ssl.client.auth", "required");
            config.putIfAbsent("ssl.principal.mapping.rules", "RULE:^CN=([^,]+)$/$1/,DEFAULT");
        }
        if (!config.containsKey("ssl.truststore.location")) {
            // Without a truststore, each broker would load the many certificates of the JDK.
            config.put("ssl.truststore.type", "PEM");
            config.put("ssl.truststore.certificates", authority().certificate());
        }
    }

    /** Returns the user of clients for which the test names none; an empty string if clients do not log in. */
    public synchronized String defaultUser() {
        // A declared user keeps its place when it is deleted and added again.
        return Stream.concat(spec.users().keySet().stream(), passwords.keySet().stream())
                .filter(passwords::containsKey)
                .findFirst()
                .orElse("");
    }

    /**
     * Returns the settings with which a client connects as a user.
     *
     * @throws IllegalArgumentException if there is no such user
     */
    public Map<String, String> clientConfig(String user) {
        return clientConfig(user, security);
    }

    /**
     * Returns the settings with which a client connects as a user, in another way than that of the cluster.
     *
     * @throws IllegalArgumentException if there is no such user
     */
    public synchronized Map<String, String> clientConfig(String user, Security way) {
        Map<String, String> config = new LinkedHashMap<>();
        if (security == Security.NONE && way == Security.NONE) {
            return config;
        }
        config.put("security.protocol", way.protocol());
        if (way.isEncrypted() && stores != null) {
            stores.addTrustStore(config, authority().certificate());
        } else if (way.isEncrypted()) {
            config.put("ssl.truststore.type", "PEM");
            config.put("ssl.truststore.certificates", authority().certificate());
        }
        if (!way.hasUsers()) {
            return config;
        }
        // The users of PLAIN are in the configs of the brokers, and do not change.
        Map<String, String> users = way.mechanism().equals("PLAIN") ? spec.users() : passwords;
        String password = users.get(user);
        if (password == null) {
            throw new IllegalArgumentException("The cluster has no user [" + user + "]; it has " + users.keySet()
                    + (users.isEmpty() ? ". Create the client before its user is deleted, or add a user" : ""));
        }
        if (way == Security.MUTUAL_TLS) {
            Identity client =
                    certificates.computeIfAbsent(user, name -> authority().issue(name, List.of()));
            if (stores != null) {
                stores.addKeyStore(config, client);
            } else {
                addIdentity(config, client);
            }
        } else {
            addLogin(config, way, user, password);
        }
        return config;
    }

    /** Returns whether clients get their tokens from an OAuth server. */
    private static boolean hasTokenServer(Security way) {
        return way == Security.OAUTHBEARER_SIGNED || way == Security.OAUTHBEARER_SIGNED_TLS;
    }

    private void addLogin(Map<String, String> config, Security way, String user, String password) {
        String credentials = "username=" + quoted(user) + " password=" + quoted(password);
        if (way.mechanism().equals("OAUTHBEARER") && hasTokenServer(way) != hasTokenServer(security)) {
            throw new IllegalArgumentException("A cluster with security " + security + " does not accept the tokens of "
                    + way + ": only one that is started with " + Security.OAUTHBEARER_SIGNED + " has signed tokens,"
                    + " and it has no others");
        }
        if (hasTokenServer(way)) {
            credentials = "clientId=" + quoted(user) + " clientSecret=" + quoted(password);
        } else if (way.mechanism().equals("OAUTHBEARER")) {
            credentials = "unsecuredLoginStringClaim_sub=" + quoted(user);
        }
        config.put("sasl.mechanism", way.mechanism());
        config.put("sasl.jaas.config", module(way.mechanism()) + " required " + credentials + ";");
        if (hasTokenServer(way)) {
            config.put("sasl.login.callback.handler.class", TOKEN_CLASSES + "LoginCallbackHandler");
            config.put("sasl.oauthbearer.token.endpoint.url", tokenServer().tokenUrl());
        }
    }

    public synchronized Map<String, String> passwords() {
        return new LinkedHashMap<>(passwords);
    }

    /** Returns the users that were declared, with their first passwords. */
    public Map<String, String> declaredPasswords() {
        return spec.users();
    }

    public synchronized void setPassword(String user, String password) {
        passwords.put(user, password);
    }

    public synchronized void remove(String user) {
        passwords.remove(user);
    }

    /** Stops the OAuth server, if there is one. */
    @Override
    public void close() {
        TokenServer closing;
        synchronized (this) {
            closing = tokenServer;
            tokenServer = null;
        }
        if (closing != null) {
            // Waits for requests in progress, which need this lock.
            closing.close();
        }
    }
}
