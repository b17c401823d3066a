package io.tidemark.internal.content.security;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Issues certificates for the brokers and clients of one cluster. Its own certificate exists only in memory, and only
 * the cluster's clients trust it. A certificate takes about a millisecond. Thread-safe.
 *
 * <pre>{@code
 * CertificateAuthority authority = CertificateAuthority.create("test");
 * CertificateAuthority.Identity broker = authority.issue("broker-1", List.of("localhost", "127.0.0.1"));
 * }</pre>
 */
public final class CertificateAuthority {
    private static final byte[] ECDSA_WITH_SHA_256 = Der.sequence(Der.id("1.2.840.10045.4.3.2"));
    private static final String COMMON_NAME = "2.5.4.3";
    private static final String SUBJECT_ALTERNATIVE_NAMES = "2.5.29.17";
    private static final String BASIC_CONSTRAINTS = "2.5.29.19";
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    /** A fixed time span, so that no wrong clock makes a certificate invalid. */
    private static final byte[] VALIDITY = Der.sequence(Der.time("200101000000Z"), Der.time("491231235959Z"));

    private static final byte[] EXPIRED = Der.sequence(Der.time("200101000000Z"), Der.time("200102000000Z"));

    /** Only such texts are parsed as addresses. Host names would be looked up. */
    private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|[0-9A-Fa-f]*:[0-9A-Fa-f:.]*");

    private final String name;
    private final KeyPair keys;
    private final String certificate;
    private long lastSerial;

    private CertificateAuthority(String name, KeyPair keys) throws GeneralSecurityException {
        this.name = name;
        this.keys = keys;
        this.certificate = certificate(
                name, keys.getPublic(), VALIDITY, extension(BASIC_CONSTRAINTS, Der.yes(), Der.sequence(Der.yes())));
    }

    /**
     * A private key with its certificate, both in PEM format.
     *
     * <pre>{@code
     * Map.of("ssl.keystore.type", "PEM",
     *         "ssl.keystore.key", identity.key(),
     *         "ssl.keystore.certificate.chain", identity.certificate())
     * }</pre>
     */
    public record Identity(String key, String certificate) {
        /** Returns whether a certificate in PEM format is this one. */
        public boolean isCertificate(String other) {
            return certificate.strip().equals(other.strip());
        }

        /** Hides the key. */
        @Override
        public String toString() {
            return certificate;
        }
    }

    /** Creates an authority with a new key. */
    public static CertificateAuthority create(String name) {
        try {
            return new CertificateAuthority(name, newKeys());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("The JDK cannot create keys of type EC", e);
        }
    }

    /** Returns the certificate of this authority in PEM format, for truststores. */
    public String certificate() {
        return certificate;
    }

    /**
     * Creates a key and issues its certificate.
     *
     * @param commonName the name of its owner
     * @param hosts the host names and IP addresses at which clients reach the owner; empty for a client
     */
    public Identity issue(String commonName, Collection<String> hosts) {
        return issue(commonName, hosts, VALIDITY);
    }

    /** Creates a key and issues its certificate like {@link #issue}, but the certificate has expired years ago. */
    public Identity issueExpired(String commonName, Collection<String> hosts) {
        return issue(commonName, hosts, EXPIRED);
    }

    private Identity issue(String commonName, Collection<String> hosts, byte[] validity) {
        try {
            KeyPair issued = newKeys();
            List<byte[]> names = new ArrayList<>();
            for (String host : hosts) {
                names.add(
                        ADDRESS.matcher(host).matches()
                                ? Der.plainField(
                                        IP_ADDRESS, InetAddress.getByName(host).getAddress())
                                : Der.plainField(DNS_NAME, host.getBytes(StandardCharsets.US_ASCII)));
            }
            byte[] alternativeNames = names.isEmpty()
                    ? new byte[0]
                    : extension(SUBJECT_ALTERNATIVE_NAMES, new byte[0], Der.sequence(names.toArray(new byte[0][])));
            return new Identity(
                    pem("PRIVATE KEY", issued.getPrivate().getEncoded()),
                    certificate(commonName, issued.getPublic(), validity, alternativeNames));
        } catch (GeneralSecurityException | UnknownHostException e) {
            throw new IllegalStateException("Cannot issue a certificate for [" + commonName + "] at " + hosts, e);
        }
    }

    private static KeyPair newKeys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    private static byte[] extension(String id, byte[] critical, byte[] value) {
        return Der.sequence(Der.id(id), critical, Der.octets(value));
    }

    /** Builds and signs a certificate (RFC 5280, section 4.1). */
    private synchronized String certificate(String subject, PublicKey key, byte[] validity, byte[] extension)
            throws GeneralSecurityException {
        byte[] toSign = Der.sequence(
                Der.field(0, Der.integer(BigInteger.TWO)),
                Der.integer(BigInteger.valueOf(++lastSerial)),
                ECDSA_WITH_SHA_256,
                distinguishedName(name),
                validity,
                distinguishedName(subject),
                key.getEncoded(),
                extension.length == 0 ? extension : Der.field(3, Der.sequence(extension)));
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(keys.getPrivate());
        signature.update(toSign);
        return pem("CERTIFICATE", Der.sequence(toSign, ECDSA_WITH_SHA_256, Der.bits(signature.sign())));
    }

    private static byte[] distinguishedName(String commonName) {
        return Der.sequence(Der.set(Der.sequence(Der.id(COMMON_NAME), Der.text(commonName))));
    }

    static String pem(String type, byte[] encoded) {
        return "-----BEGIN " + type + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(encoded) + "\n-----END " + type
                + "-----\n";
    }
}
