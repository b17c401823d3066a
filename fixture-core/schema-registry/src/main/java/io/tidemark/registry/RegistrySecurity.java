package io.tidemark.registry;

import io.tidemark.Cluster;
import io.tidemark.internal.content.security.CertificateAuthority;
import io.tidemark.internal.content.security.SecuritySpec;
import io.tidemark.registry.internal.http.Login;
import io.tidemark.security.Security;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The login and the certificate of a running registry.
 *
 * @param clientConfig what the serdes of Confluent and Apicurio need for them
 */
record RegistrySecurity(Login login, @Nullable SSLContext tls, Map<String, String> clientConfig) {
    static final RegistrySecurity NONE = new RegistrySecurity(Login.NONE, null, Map.of());

    /** @param logins the password of each user, or the tokens as keys; empty for the default */
    static RegistrySecurity of(
            Cluster cluster, InetSocketAddress address, Security security, Map<String, String> logins) {
        Map<String, String> config = new TreeMap<>();
        Login login = switch (security) {
            case PLAIN, PLAIN_TLS ->
                basic(logins.isEmpty() ? Map.of("test", SecuritySpec.defaultPassword("test")) : logins, config);
            case OAUTHBEARER, OAUTHBEARER_TLS ->
                bearer(logins.isEmpty() ? List.of("test-token") : List.copyOf(logins.keySet()), config);
            case OAUTHBEARER_SIGNED, OAUTHBEARER_SIGNED_TLS -> {
                config.put("bearer.auth.credentials.source", "SASL_OAUTHBEARER_INHERIT");
                yield Login.bearer(SignedTokens.of(cluster)::isValid);
            }
            default -> Login.NONE;
        };
        return new RegistrySecurity(login, security.isEncrypted() ? tls(address, config) : null, config);
    }

    private static Login basic(Map<String, String> passwords, Map<String, String> config) {
        Map.Entry<String, String> first = passwords.entrySet().iterator().next();
        config.put("basic.auth.credentials.source", "USER_INFO");
        config.put("basic.auth.user.info", first.getKey() + ":" + first.getValue());
        config.put("apicurio.registry.auth.username", first.getKey());
        config.put("apicurio.registry.auth.password", first.getValue());
        return Login.basic(passwords);
    }

    private static Login bearer(List<String> tokens, Map<String, String> config) {
        config.put("bearer.auth.credentials.source", "STATIC_TOKEN");
        config.put("bearer.auth.token", tokens.getFirst());
        return Login.bearer(tokens::contains);
    }

    /** The authority is not that of the brokers, so an application must configure the trust of each. */
    private static SSLContext tls(InetSocketAddress address, Map<String, String> config) {
        CertificateAuthority authority = CertificateAuthority.create("Tidemark schema registry");
        config.put("schema.registry.ssl.truststore.type", "PEM");
        config.put("schema.registry.ssl.truststore.certificates", authority.certificate());
        config.put("apicurio.registry.tls.certificates", authority.certificate());
        List<String> hosts = List.of(
                address.getHostString(),
                "localhost",
                "127.0.0.1",
                "::1",
                "host.docker.internal",
                "host.testcontainers.internal");
        try {
            return context(authority.issue("schema-registry", hosts));
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("The JDK cannot use TLS with a key of type EC", e);
        }
    }

    private static SSLContext context(CertificateAuthority.Identity identity)
            throws GeneralSecurityException, IOException {
        byte[] key = Base64.getMimeDecoder().decode(identity.key().replaceAll("-----[A-Z ]+-----", ""));
        Certificate certificate = CertificateFactory.getInstance("X.509")
                .generateCertificate(
                        new ByteArrayInputStream(identity.certificate().getBytes(StandardCharsets.US_ASCII)));
        char[] noPassword = {};
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry(
                "key",
                KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key)),
                noPassword,
                new Certificate[] {certificate});
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, noPassword);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), new TrustManager[0], null);
        return context;
    }
}
