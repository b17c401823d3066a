package io.tidemark.broker.security.tls;

import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.config.InvalidConfigException;
import io.tidemark.broker.config.ListenerSecurity;
import io.tidemark.broker.config.SecurityConfigs;
import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.disk.SmallFile;
import io.tidemark.broker.text.UserText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.UnrecoverableKeyException;
import java.util.Collections;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * Loads the keystore and the truststore of a listener, from files or from configs in PEM format. Errors name the config
 * to change, and contain no password.
 */
final class Stores {
    private static final String PEM = "PEM";

    private final ListenerSecurity listener;
    private final ConfigValues values;
    private final Disk disk;

    Stores(ListenerSecurity listener, Disk disk) {
        this.listener = listener;
        this.values = listener.values();
        this.disk = disk;
    }

    /** Returns whether the configuration has a key of the node. */
    boolean hasKey() {
        return values.isGiven(SecurityConfigs.SSL_KEYSTORE_LOCATION)
                || values.isGiven(SecurityConfigs.SSL_KEYSTORE_KEY);
    }

    /** Returns the managers of the node's own key and certificate. */
    KeyManager[] keyManagers() {
        String password = values.stringOrNull(SecurityConfigs.SSL_KEYSTORE_PASSWORD);
        String keyPassword = values.stringOrNull(SecurityConfigs.SSL_KEY_PASSWORD);
        String type = values.stringValue(SecurityConfigs.SSL_KEYSTORE_TYPE);
        String location = values.stringOrNull(SecurityConfigs.SSL_KEYSTORE_LOCATION);
        String key = values.stringOrNull(SecurityConfigs.SSL_KEYSTORE_KEY);
        String chain = values.stringOrNull(SecurityConfigs.SSL_KEYSTORE_CERTIFICATE_CHAIN);
        try {
            KeyStore store;
            char[] ofKey;
            if (key != null || chain != null) {
                if (!type.equals(PEM) || key == null || chain == null) {
                    throw new GeneralSecurityException("a key in the configuration needs ssl.keystore.type=PEM,"
                            + " ssl.keystore.key and ssl.keystore.certificate.chain");
                }
                store = Pem.keyStore(key, chain, keyPassword);
                ofKey = Pem.password(keyPassword);
            } else if (location == null) {
                throw new GeneralSecurityException(
                        "there is none; set ssl.keystore.location and ssl.keystore.password, or"
                                + " ssl.keystore.type=PEM with ssl.keystore.key and ssl.keystore.certificate.chain");
            } else if (type.equals(PEM)) {
                String text = text(location);
                store = Pem.keyStore(text, text, keyPassword);
                ofKey = Pem.password(keyPassword);
            } else {
                store = load(type, location, password);
                ofKey = Pem.password(keyPassword == null ? password : keyPassword);
            }
            requireKey(store);
            KeyManagerFactory factory =
                    KeyManagerFactory.getInstance(values.stringValue(SecurityConfigs.SSL_KEYMANAGER_ALGORITHM));
            factory.init(store, ofKey);
            return factory.getKeyManagers();
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw problem("keystore", location, e);
        }
    }

    private static void requireKey(KeyStore store) throws GeneralSecurityException {
        for (String alias : Collections.list(store.aliases())) {
            if (store.isKeyEntry(alias)) {
                return;
            }
        }
        throw new GeneralSecurityException("it has certificates but no private key");
    }

    /** Returns the managers that check the certificates of clients. Without a truststore, the JDK's applies. */
    TrustManager[] trustManagers() {
        String type = values.stringValue(SecurityConfigs.SSL_TRUSTSTORE_TYPE);
        String location = values.stringOrNull(SecurityConfigs.SSL_TRUSTSTORE_LOCATION);
        String certificates = values.stringOrNull(SecurityConfigs.SSL_TRUSTSTORE_CERTIFICATES);
        try {
            KeyStore store = null;
            if (certificates != null) {
                if (!type.equals(PEM)) {
                    throw new GeneralSecurityException(
                            "ssl.truststore.certificates needs ssl.truststore.type=PEM; it is [" + type + "]");
                }
                store = Pem.trustStore(certificates);
            } else if (location != null) {
                store = type.equals(PEM)
                        ? Pem.trustStore(text(location))
                        : load(type, location, values.stringOrNull(SecurityConfigs.SSL_TRUSTSTORE_PASSWORD));
            }
            TrustManagerFactory factory =
                    TrustManagerFactory.getInstance(values.stringValue(SecurityConfigs.SSL_TRUSTMANAGER_ALGORITHM));
            factory.init(store);
            return factory.getTrustManagers();
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw problem("truststore", location, e);
        }
    }

    private String text(String location) throws IOException {
        return UserText.decodeAscii(SmallFile.read(disk, Path.of(location)));
    }

    private KeyStore load(String type, String location, @Nullable String password)
            throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(type);
        byte[] bytes = SmallFile.read(disk, Path.of(location));
        try {
            store.load(new ByteArrayInputStream(bytes), password == null ? null : password.toCharArray());
        } catch (IOException | GeneralSecurityException e) {
            throw e.getCause() instanceof UnrecoverableKeyException
                    ? new IOException("the password is incorrect, or the file was changed", e)
                    : new IOException(whyUnreadable(type, new String(bytes, StandardCharsets.ISO_8859_1)), e);
        }
        return store;
    }

    /** The JDK's own messages name a detail of DER, or are null. */
    private static String whyUnreadable(String type, String content) {
        if (content.isEmpty()) {
            return "the file is empty";
        }
        if (content.contains("-----BEGIN ")) {
            return "the file is in PEM format, but the type of the store is [" + type + "]";
        }
        if (content.chars().allMatch(c -> c < 0x80)) {
            return "the file is text, such as Base64 or a pointer of Git LFS, but a " + type + " store is binary";
        }
        return "the file is not a complete " + type
                + " store; a copy as text damages it, as Maven's filtering of resources does";
    }

    private InvalidConfigException problem(String kind, @Nullable String location, Exception cause) {
        return new InvalidConfigException("Listener [" + listener + "] cannot use its " + kind
                + (location == null ? "" : " [" + location + "]") + ": " + cause.getMessage()
                + ". Check the configs ssl."
                + kind + ".*, for the node or with the prefix " + listener.nameOf(""));
    }
}
