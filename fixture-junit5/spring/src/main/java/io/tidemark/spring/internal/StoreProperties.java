package io.tidemark.spring.internal;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.io.FileSystemResource;
import org.springframework.core.io.Resource;
import org.springframework.test.context.support.TestPropertySourceUtils;

/**
 * Replaces the trust stores and key stores that an application names with those of the cluster. Kafka's clients refuse a file beside
 * certificates in their settings, and a Spring property can be overridden but not removed. So the cluster provides files too.
 *
 * <p>An application may use the same properties for its other peers. So a store that can be read keeps its entries and its passwords.
 */
final class StoreProperties {
    private static final List<String> CLIENTS = List.of("", "consumer.", "producer.", "streams.", "admin.");
    private static final List<String> PASSWORDS = List.of(
            "ssl.trust-store-password",
            "ssl.key-store-password",
            "ssl.key-password",
            "properties.ssl.truststore.password",
            "properties.ssl.keystore.password",
            "properties.ssl.key.password");

    private final ConfigurableEnvironment environment;
    private final Cluster cluster;
    private final Map<String, Object> overrides = new LinkedHashMap<>();

    private StoreProperties(ConfigurableEnvironment environment, Cluster cluster) {
        this.environment = environment;
        this.cluster = cluster;
    }

    /** Returns the properties to override. Read the {@link Cluster#clientConfig()} only afterwards. */
    static Map<String, Object> replace(ConfigurableEnvironment environment, Cluster cluster) {
        StoreProperties stores = new StoreProperties(environment, cluster);
        for (String client : CLIENTS) {
            for (String kind : List.of("trust", "key")) {
                stores.replaceStore("spring.kafka." + client + "ssl." + kind + "-store-", kind, true);
                stores.replaceStore("spring.kafka." + client + "properties.ssl." + kind + "store.", kind, false);
            }
        }
        List.of("trust", "key").forEach(stores::matchPasswords);
        return stores.overrides;
    }

    /**
     * Gives each client the type and the passwords of the store that it gets. Spring merges {@code ssl.*}, {@code properties.*} and
     * then the same two of the client, and the cluster's settings are in the second. So a password may outlive its store.
     */
    private void matchPasswords(String kind) {
        String common = "spring.kafka.properties.ssl." + kind + "store.";
        Map<String, String> config = cluster.clientConfig();
        String password = config.get("ssl." + kind + "store.password");
        if (password == null || isSetByTest(common + "location")) {
            return;
        }
        List<Object> ofCluster =
                List.of(Objects.requireNonNull(config.get("ssl." + kind + "store.type")), password, password);
        List<Object> ofAll = matchPasswords(common, kind, ofCluster);
        String keyPassword = keyPasswordOf("spring.kafka.ssl.key-store-");
        if (kind.equals("key") && (isSet(keyPassword) || overrides.containsKey(keyPassword))) {
            overrides.putIfAbsent(keyPasswordOf(common), password);
        }
        for (String client : CLIENTS.subList(1, CLIENTS.size())) {
            String ofSpring = "spring.kafka." + client + "ssl." + kind + "-store-";
            if (!isSetByTest(ofSpring + "location")) {
                matchPasswords(
                        "spring.kafka." + client + "properties.ssl." + kind + "store.",
                        kind,
                        matchPasswords(ofSpring, kind, ofAll));
            }
        }
    }

    /**
     * Overrides the properties below a prefix that name no store of their own, and returns the values that hold after them.
     *
     * @param inherited the type, the password and the key password of the store that a client has before these properties
     */
    private List<Object> matchPasswords(String prefix, String kind, List<Object> inherited) {
        List<String> names = kind.equals("key")
                ? List.of(prefix + "type", prefix + "password", keyPasswordOf(prefix))
                : List.of(prefix + "type", prefix + "password");
        List<Object> values = new ArrayList<>();
        for (String name : names) {
            Object value = inherited.get(values.size());
            if (isSet(name) && !isSet(prefix + "location")) {
                overrides.put(name, value);
            }
            values.add(overrides.getOrDefault(name, value));
        }
        return values;
    }

    private static String keyPasswordOf(String prefix) {
        return prefix.replaceFirst("-?store", "") + "password";
    }

    /** @param isResource true if Spring reads the location, and false if Kafka does */
    private void replaceStore(String prefix, String kind, boolean isResource) {
        String location = prefix + "location";
        String inKafka = "ssl." + kind + "store.";
        if (!isSet(location)
                || !cluster.clientConfig().containsKey(inKafka + "type")
                || !(keepsPemFiles() || ClusterInternals.running(cluster).useStoreFiles())
                || isSetByTest(location)) {
            return;
        }
        Map<String, String> config = cluster.clientConfig();
        Path file = Path.of(Objects.requireNonNull(config.get(inKafka + "location")));
        String password = config.get(inKafka + "password");
        String keyPassword = keyPasswordOf(prefix);
        Map<String, String> ofCluster = new LinkedHashMap<>();
        ofCluster.put(prefix + "type", Objects.requireNonNull(config.get(inKafka + "type")));
        if (password != null) {
            ofCluster.put(prefix + "password", password);
            if (kind.equals("key")) {
                ofCluster.put(keyPassword, password);
            }
        }

        ExtendedStore store = new ExtendedStore(resourceAt(valueOf(location), isResource), file, password);
        Map<String, String> ofCopy = new LinkedHashMap<>(ofCluster);
        ofCopy.replaceAll((property, value) -> isSet(property) ? valueOf(property) : value);
        Optional<Path> copy = Optional.empty();
        if (valueOf(prefix + "type").equals("PEM")) {
            ofCopy.remove(prefix + "password");
            // The settings of one client add to the common ones, and Kafka refuses their password for PEM.
            if (kind.equals("trust") && (password == null || prefix.startsWith("spring.kafka.ssl."))) {
                copy = store.ofCertificates();
            }
        } else if (password != null) {
            String ofStore = ofCopy.getOrDefault(prefix + "password", password);
            String ofKeys = kind.equals("key") && isSet(keyPassword) ? valueOf(keyPassword) : ofStore;
            ofCopy.replace(keyPassword, ofKeys);
            copy = store.withPasswords(ofStore, ofKeys);
        }
        Path used = copy.orElse(file);
        overrides.put(location, isResource ? used.toUri().toString() : used.toString());
        overrides.putAll(copy.isPresent() ? ofCopy : ofCluster);
    }

    private static Resource resourceAt(String location, boolean isResource) {
        return isResource ? new DefaultResourceLoader().getResource(location) : new FileSystemResource(location);
    }

    /** PEM files that the test has declared stay, unless the application sets a password, which Kafka refuses for them. */
    private boolean keepsPemFiles() {
        Map<String, String> config = cluster.clientConfig();
        return config.containsKey("ssl.truststore.location")
                && "PEM".equals(config.get("ssl.truststore.type"))
                && CLIENTS.stream()
                        .noneMatch(
                                client -> PASSWORDS.stream().anyMatch(name -> isSet("spring.kafka." + client + name)));
    }

    /** An empty value is how a test turns off a property of the application. */
    private boolean isSet(String property) {
        return !valueOf(property).isEmpty();
    }

    /** Keeps a placeholder that only the deployment can resolve. */
    private String valueOf(String property) {
        return environment.containsProperty(property) ? environment.resolvePlaceholders("${" + property + "}") : "";
    }

    private boolean isSetByTest(String property) {
        PropertySource<?> inline =
                environment.getPropertySources().get(TestPropertySourceUtils.INLINED_PROPERTIES_PROPERTY_SOURCE_NAME);
        return inline != null && inline.containsProperty(property);
    }
}
