package io.tidemark.broker.security.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads certificates and private keys in PEM format (KIP-651). Text between the blocks is ignored. */
final class Pem {
    private static final String CERTIFICATE = "CERTIFICATE";
    private static final String KEY = "PRIVATE KEY";
    private static final String ENCRYPTED_KEY = "ENCRYPTED PRIVATE KEY";
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([A-Za-z0-9+/=\\s]*)-----END \\1-----");

    private Pem() {}

    /** Returns a store that trusts the certificates of a text. */
    static KeyStore trustStore(String text) throws GeneralSecurityException, IOException {
        KeyStore store = emptyStore();
        int count = 0;
        for (Certificate certificate : certificates(text)) {
            store.setCertificateEntry("ca-" + count++, certificate);
        }
        return store;
    }

    /**
     * Returns a store with one private key and its certificate chain.
     *
     * @param keyPassword the password of the private key, or null if it is not encrypted
     */
    static KeyStore keyStore(String key, String chain, @Nullable String keyPassword)
            throws GeneralSecurityException, IOException {
        List<Certificate> certificates = certificates(chain);
        // The type of the key is that of the certificate's.
        String algorithm = certificates.getFirst().getPublicKey().getAlgorithm();
        KeyStore store = emptyStore();
        store.setKeyEntry(
                "key",
                privateKey(key, algorithm, keyPassword),
                password(keyPassword),
                certificates.toArray(new Certificate[0]));
        return store;
    }

    /** Returns the password for entries of a store. */
    static char[] password(@Nullable String password) {
        return password == null ? new char[0] : password.toCharArray();
    }

    /**
     * Creates a store that exists only in memory. PKCS12, the usual type, would encrypt the key and decrypt it again, and
     * hash the password 10,000 times for each.
     */
    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        return store;
    }

    private static List<Certificate> certificates(String text) throws GeneralSecurityException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        List<Certificate> certificates = new ArrayList<>();
        for (byte[] encoded : blocks(text, CERTIFICATE)) {
            certificates.add(factory.generateCertificate(new ByteArrayInputStream(encoded)));
        }
        if (certificates.isEmpty()) {
            throw new GeneralSecurityException("it has no block that begins with -----BEGIN " + CERTIFICATE + "-----");
        }
        return certificates;
    }

    private static PrivateKey privateKey(String text, String algorithm, @Nullable String password)
            throws GeneralSecurityException, IOException {
        KeyFactory factory = KeyFactory.getInstance(algorithm);
        List<byte[]> plain = blocks(text, KEY);
        if (!plain.isEmpty()) {
            return factory.generatePrivate(new PKCS8EncodedKeySpec(plain.getFirst()));
        }
        List<byte[]> encrypted = blocks(text, ENCRYPTED_KEY);
        if (encrypted.isEmpty()) {
            throw new GeneralSecurityException("it has no private key in PKCS#8 format, which begins with -----BEGIN "
                    + KEY + "-----; openssl pkcs8 -topk8 converts other formats");
        }
        if (password == null) {
            throw new GeneralSecurityException("the private key is encrypted; set ssl.key.password");
        }
        return factory.generatePrivate(EncryptedKey.decrypt(encrypted.getFirst(), password));
    }

    private static List<byte[]> blocks(String text, String type) {
        List<byte[]> blocks = new ArrayList<>();
        Matcher block = BLOCK.matcher(text);
        while (block.find()) {
            if (block.group(1).equals(type)) {
                blocks.add(Base64.getMimeDecoder().decode(block.group(2)));
            }
        }
        return blocks;
    }
}
