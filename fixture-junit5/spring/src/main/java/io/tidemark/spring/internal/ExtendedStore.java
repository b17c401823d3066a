package io.tidemark.spring.internal;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.core.io.Resource;

/**
 * Copies a trust store or a key store of an application, and adds the entries of the cluster's store. The copy is deleted with the
 * cluster. Each method returns nothing if the original is missing or cannot be read.
 *
 * @param clusterPassword null if the cluster's store is PEM
 */
record ExtendedStore(Resource own, Path ofCluster, @Nullable String clusterPassword) {
    /** Returns a copy of a PKCS12 or JKS file, with the type and the passwords of the original. */
    Optional<Path> withPasswords(String ofStore, String ofKeys) {
        return copy(out -> {
            KeyStore store = KeyStore.getInstance(own.getFile(), ofStore.toCharArray());
            KeyStore more = storeOfCluster();
            for (String alias : Collections.list(more.aliases())) {
                if (more.isKeyEntry(alias)) {
                    requireToOpenAllKeys(store, ofKeys);
                    store.setKeyEntry(
                            "tidemark-" + alias,
                            more.getKey(alias, passwordOfCluster()),
                            ofKeys.toCharArray(),
                            more.getCertificateChain(alias));
                } else {
                    store.setCertificateEntry("tidemark-" + alias, more.getCertificate(alias));
                }
            }
            store.store(out, ofStore.toCharArray());
        });
    }

    /** Returns a copy of a PEM file with certificates. */
    Optional<Path> ofCertificates() {
        return copy(out -> {
            Files.copy(own.getFile().toPath(), out);
            out.write('\n');
            if (clusterPassword == null) {
                Files.copy(ofCluster, out);
                return;
            }
            KeyStore more = storeOfCluster();
            for (String alias : Collections.list(more.aliases())) {
                String text = Base64.getMimeEncoder(64, new byte[] {'\n'})
                        .encodeToString(more.getCertificate(alias).getEncoded());
                out.write(
                        ("-----BEGIN CERTIFICATE-----\n" + text + "\n-----END CERTIFICATE-----\n").getBytes(US_ASCII));
            }
        });
    }

    /** A client fails if it cannot read each key of its key store. */
    private static void requireToOpenAllKeys(KeyStore store, String password) throws GeneralSecurityException {
        for (String alias : Collections.list(store.aliases())) {
            store.getKey(alias, password.toCharArray());
        }
    }

    private KeyStore storeOfCluster() throws IOException, GeneralSecurityException {
        return KeyStore.getInstance(ofCluster.toFile(), passwordOfCluster());
    }

    private char[] passwordOfCluster() {
        return Objects.requireNonNull(clusterPassword).toCharArray();
    }

    private interface Content {
        void writeTo(OutputStream out) throws IOException, GeneralSecurityException;
    }

    private Optional<Path> copy(Content content) {
        try {
            if (!own.isFile() || !own.getFile().isFile()) {
                return Optional.empty();
            }
            Path file = Files.createTempFile(ofCluster.getParent(), "application-", "-" + own.getFilename());
            try (OutputStream out = Files.newOutputStream(file)) {
                content.writeTo(out);
            }
            return Optional.of(file);
        } catch (IOException | GeneralSecurityException e) {
            LoggerFactory.getLogger(ExtendedStore.class)
                    .debug("{} cannot be read, so the cluster's store takes its place: {}", own, e.toString());
            return Optional.empty();
        }
    }
}
