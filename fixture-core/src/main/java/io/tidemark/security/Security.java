package io.tidemark.security;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.broker.types.SecurityProtocol;

/**
 * How clients connect to a cluster and log in. Constants that end with {@code TLS} encrypt the connections.
 *
 * <pre>{@code
 * Cluster cluster = Cluster.builder().security(Security.SCRAM_SHA_512_TLS).user("billing").start();
 * }</pre>
 */
@ApiStatus.Stable
public enum Security {
    /** Neither encryption nor a login: the default. Every client is the user {@code ANONYMOUS}. */
    NONE(SecurityProtocol.PLAINTEXT, ""),

    /** TLS without a login. Clients check the certificates of the brokers. */
    TLS(SecurityProtocol.SSL, ""),

    /** TLS in which each client proves by a certificate which user it is. */
    MUTUAL_TLS(SecurityProtocol.SSL, ""),

    /** SASL/PLAIN: users are in the configuration of the brokers. */
    PLAIN(SecurityProtocol.SASL_PLAINTEXT, "PLAIN"),

    /** SASL/PLAIN over TLS. */
    PLAIN_TLS(SecurityProtocol.SASL_SSL, "PLAIN"),

    /** SASL/SCRAM-SHA-256: users are in the metadata of the cluster and can change. */
    SCRAM_SHA_256(SecurityProtocol.SASL_PLAINTEXT, "SCRAM-SHA-256"),

    /** SASL/SCRAM-SHA-256 over TLS. */
    SCRAM_SHA_256_TLS(SecurityProtocol.SASL_SSL, "SCRAM-SHA-256"),

    /** SASL/SCRAM-SHA-512: users are in the metadata of the cluster and can change. */
    SCRAM_SHA_512(SecurityProtocol.SASL_PLAINTEXT, "SCRAM-SHA-512"),

    /** SASL/SCRAM-SHA-512 over TLS. */
    SCRAM_SHA_512_TLS(SecurityProtocol.SASL_SSL, "SCRAM-SHA-512"),

    /** SASL/OAUTHBEARER with unsecured tokens, which clients create themselves. */
    OAUTHBEARER(SecurityProtocol.SASL_PLAINTEXT, "OAUTHBEARER"),

    /** SASL/OAUTHBEARER over TLS. */
    OAUTHBEARER_TLS(SecurityProtocol.SASL_SSL, "OAUTHBEARER"),

    /**
     * SASL/OAUTHBEARER with signed tokens, which clients request from an OAuth server of the cluster with their name and
     * password.
     *
     * <p>Brokers check a token as Kafka's validator does, except for the departures that the manual lists. A token
     * without a {@code kid} is checked only with the first key of the key set that fits its algorithm. A blank or
     * repeated scope makes a token invalid. A key of an unknown type or curve is ignored with a warning.
     */
    OAUTHBEARER_SIGNED(SecurityProtocol.SASL_PLAINTEXT, "OAUTHBEARER"),

    /** The same over TLS. */
    OAUTHBEARER_SIGNED_TLS(SecurityProtocol.SASL_SSL, "OAUTHBEARER");

    private final SecurityProtocol protocol;
    private final String mechanism;

    Security(SecurityProtocol protocol, String mechanism) {
        this.protocol = protocol;
        this.mechanism = mechanism;
    }

    /** Returns Kafka's {@code security.protocol}. It is also the name of the listener for clients. */
    public String protocol() {
        return protocol.name();
    }

    /** Returns Kafka's {@code sasl.mechanism}, or an empty string if clients do not log in by SASL. */
    public String mechanism() {
        return mechanism;
    }

    /** Returns whether clients connect by TLS. */
    public boolean isEncrypted() {
        return protocol.isEncrypted();
    }

    /** Returns whether clients are different users. */
    public boolean hasUsers() {
        return protocol.hasLogin() || this == MUTUAL_TLS;
    }

    /** Returns whether the users are in the cluster's metadata. */
    public boolean isScram() {
        return mechanism.startsWith("SCRAM");
    }
}
