package io.tidemark.internal.content.security;

import io.tidemark.errors.ClusterException;
import io.tidemark.internal.content.security.CertificateAuthority.Identity;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes the certificates and keys of clients to files, each at its first use. Not thread-safe. */
final class ClientStores {
    private static final String PASSWORD = "tidemark";
    private static final String PEM = "PEM";

    private final String type;
    private final Path folder;
    /** The files by the certificate in them. */
    private final Map<String, Path> written = new HashMap<>();

    /** @param type Kafka's {@code ssl.keystore.type} */
    ClientStores(String type, Path folder) {
        this.type = type.strip().toUpperCase(Locale.ROOT);
        this.folder = folder.toAbsolutePath();
    }

    void addTrustStore(Map<String, String> config, String certificate) {
        add(config, "truststore", certificate, null);
    }

    void addKeyStore(Map<String, String> config, Identity identity) {
        add(config, "keystore", identity.certificate(), identity.key());
    }

    private void add(Map<String, String> config, String kind, String certificate, @Nullable String key) {
        Path file = written.get(certificate);
        if (file == null) {
            // The name of a user may not be a valid name of a file.
            file = folder.resolve(kind + (key == null ? "" : "-" + written.size()) + "." + extension());
            write(file, certificate, key);
            written.put(certificate, file);
        }
        config.put("ssl." + kind + ".type", type);
        config.put("ssl." + kind + ".location", file.toString());
        if (!type.equals(PEM)) {
            config.put("ssl." + kind + ".password", PASSWORD);
        }
    }

    private String extension() {
        return type.equals("PKCS12") ? "p12" : type.toLowerCase(Locale.ROOT);
    }

    private void write(Path file, String certificate, @Nullable String key) {
        try {
            Files.createDirectories(folder);
            if (type.equals(PEM)) {
                Files.writeString(file, key == null ? certificate : key.strip() + "\n" + certificate);
                return;
            }
            KeyStore store = KeyStore.getInstance(type);
            store.load(null, null);
            if (key == null) {
                store.setCertificateEntry("authority", parsed(certificate));
            } else {
                store.setKeyEntry(
                        "client", parsedKey(key), PASSWORD.toCharArray(), new Certificate[] {parsed(certificate)});
            }
            try (OutputStream out = Files.newOutputStream(file)) {
                store.store(out, PASSWORD.toCharArray());
            }
        } catch (IOException | GeneralSecurityException e) {
            throw new ClusterException("Could not write the store [" + file + "]: " + e + "; is there space?", e);
        }
    }

    private static Certificate parsed(String certificate) throws GeneralSecurityException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(certificate.getBytes(StandardCharsets.US_ASCII)));
    }

    private static PrivateKey parsedKey(String key) throws GeneralSecurityException {
        byte[] bytes = Base64.getMimeDecoder().decode(key.replaceAll("-----[A-Z ]+-----", ""));
        return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(bytes));
    }
}
