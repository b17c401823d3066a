package io.tidemark.registry;

import io.tidemark.Cluster;
import io.tidemark.ServiceSpec;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.security.Security;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a schema registry with a login, TLS or both. Immutable: each method returns new settings.
 *
 * <pre>{@code
 * Cluster cluster = Cluster.builder()
 *         .service(SchemaRegistry.spec().security(Security.PLAIN_TLS).user("billing", "secret"))
 *         .start();
 * }</pre>
 *
 * <p>{@link Cluster#clientConfig()}, injected clients and the clients of a Spring application get these settings of
 * Confluent's serdes. Apicurio's serdes get their own settings for basic authentication and for TLS. A missing or wrong
 * login gets the status 401.
 *
 * <ul>
 *   <li>{@code PLAIN} demands HTTP basic authentication. The settings are
 *       {@code basic.auth.credentials.source=USER_INFO} and {@code basic.auth.user.info}.
 *   <li>{@code OAUTHBEARER} demands a fixed bearer token. The settings are
 *       {@code bearer.auth.credentials.source=STATIC_TOKEN} and {@code bearer.auth.token}.
 *   <li>{@code OAUTHBEARER_SIGNED} demands a token from the cluster's OAuth server, so the brokers must have this
 *       security too. The setting is {@code bearer.auth.credentials.source=SASL_OAUTHBEARER_INHERIT}.
 *   <li>{@code TLS}, or one of the above with {@code _TLS}, demands HTTPS. The certificate is from the registry's own
 *       certificate authority. The settings are {@code schema.registry.ssl.truststore.type=PEM} and
 *       {@code schema.registry.ssl.truststore.certificates}.
 * </ul>
 *
 * <p>With {@code --schema-registry-security}, {@code tidemark.jar} starts a registry with the default login. It prints
 * these settings, and writes each line break of the certificate as {@code \n}.
 */
@ApiStatus.Stable
public final class SecuredRegistrySpec implements ServiceSpec<SchemaRegistry> {
    private final RegistrySpec spec;
    private final Security security;

    /** The password of each user, or each token with an empty value. */
    private final Map<String, String> logins;

    SecuredRegistrySpec(RegistrySpec spec, Security security, Map<String, String> logins) {
        if (security.isScram() || security == Security.MUTUAL_TLS) {
            throw new IllegalArgumentException("The schema registry has no security [" + security
                    + "]; choose TLS, PLAIN for a basic login, OAUTHBEARER for a token, or one of these with _TLS");
        }
        this.spec = spec;
        this.security = security;
        this.logins = logins;
    }

    /**
     * Adds a user of the basic login. Clients of the cluster get the first one. Without any, there is the user {@code
     * test} with the password {@code test-secret}.
     *
     * @throws IllegalArgumentException if the security is not {@code PLAIN} or {@code PLAIN_TLS}, or the name has a colon
     */
    public SecuredRegistrySpec user(String name, String password) {
        if (name.contains(":")) {
            throw new IllegalArgumentException(
                    "User [" + name + "] cannot log in, because a colon ends the name in HTTP");
        }
        return with(List.of(Security.PLAIN, Security.PLAIN_TLS), "users", name, password);
    }

    /**
     * Adds a bearer token. Clients of the cluster get the first one. Without any, there is the token {@code test-token}.
     *
     * @throws IllegalArgumentException if the security is not {@code OAUTHBEARER} or {@code OAUTHBEARER_TLS}, or the token
     *     is empty or not printable ASCII without spaces
     */
    public SecuredRegistrySpec token(String token) {
        if (!token.matches("[!-~]+")) {
            throw new IllegalArgumentException(
                    "A token cannot be sent in a header unless it consists of printable ASCII without spaces");
        }
        return with(List.of(Security.OAUTHBEARER, Security.OAUTHBEARER_TLS), "fixed tokens", token, "");
    }

    private SecuredRegistrySpec with(List<Security> possible, String what, String key, String value) {
        if (!possible.contains(security)) {
            throw new IllegalArgumentException(
                    "A schema registry with security " + security + " has no " + what + "; choose one of " + possible);
        }
        Map<String, String> all = new LinkedHashMap<>(logins);
        all.put(key, value);
        return new SecuredRegistrySpec(spec, security, all);
    }

    @Override
    public SchemaRegistry start(Cluster cluster) {
        return new SchemaRegistry(cluster, spec, RegistrySecurity.of(cluster, spec.address(), security, logins));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SecuredRegistrySpec that
                && spec.equals(that.spec)
                && security == that.security
                && List.copyOf(logins.entrySet()).equals(List.copyOf(that.logins.entrySet()));
    }

    @Override
    public int hashCode() {
        return Objects.hash(spec, security, logins);
    }

    /** Hides passwords and tokens, but differs if they do. */
    @Override
    public String toString() {
        return spec + " with security " + security + " and logins "
                + Integer.toHexString(logins.toString().hashCode());
    }
}
