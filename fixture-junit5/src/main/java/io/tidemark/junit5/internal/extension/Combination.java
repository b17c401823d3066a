package io.tidemark.junit5.internal.extension;

import io.tidemark.Cluster;
import io.tidemark.internal.clients.injection.ConsumerProtocol;
import io.tidemark.junit5.ClusterMatrix;
import io.tidemark.junit5.GroupProtocol;
import io.tidemark.junit5.internal.nested.ClientVersion;
import io.tidemark.settings.BackendType;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** One combination of the values of a {@link ClusterMatrix}. */
record Combination(
        Method method,
        int brokers,
        int controllers,
        boolean combined,
        OptionalInt transactionVersion,
        String config,
        ClientChoice client,
        @Nullable BackendType backend) {
    private static final String TRANSACTION_VERSION = "transaction.version";

    /** Returns the same combination on another backend; null for the backend that the cluster declares. */
    Combination on(@Nullable BackendType other) {
        return new Combination(method, brokers, controllers, combined, transactionVersion, config, client, other);
    }

    /**
     * Returns the clusters of the test, with the values of this combination applied: those declared on its method, else
     * those of its class, else a default one.
     */
    List<ClusterDeclaration> applyTo(Class<?> testClass) {
        return Declarations.ofRepeatedMethod(method, testClass, place()).stream()
                .map(declaration -> declaration.onParameter() ? declaration : declaration.with(this::apply))
                .toList();
    }

    /**
     * Returns the settings of every injected client.
     *
     * @throws ExtensionConfigurationException if the clients do not know the protocol
     */
    Map<String, String> clientSettings(Class<?> testClass) {
        Map<String, String> settings = pairs(client.config(), "clientConfigs()");
        GroupProtocol protocol = client.protocol();
        if (protocol == null) {
            return settings;
        }
        ClientVersion tooOld = client.versionFor(testClass.getClassLoader())
                .filter(version -> !version.knowsGroupProtocol())
                .orElse(null);
        if (tooOld == null) {
            settings.put(GroupProtocol.SETTING, protocol.value());
        } else if (protocol != GroupProtocol.CLASSIC) {
            throw new ExtensionConfigurationException(place() + ": protocols() has [" + protocol
                    + "], but kafka-clients [" + tooOld + "] does not have the setting [" + GroupProtocol.SETTING
                    + "], which is new in 3.7 (KIP-848); use a separate matrix with [CLASSIC] for older clients");
        }
        return settings;
    }

    /**
     * Checks that the brokers support the group protocol of this combination.
     *
     * @throws ExtensionConfigurationException if they do not; the message names the protocol to use
     */
    void requireServed(Cluster cluster) {
        if (client.protocol() == GroupProtocol.CONSUMER) {
            try {
                ConsumerProtocol.requireServed(cluster);
            } catch (IllegalArgumentException e) {
                throw new ExtensionConfigurationException(
                        place() + ": cannot run with protocols() of [" + client.protocol() + "]: " + e.getMessage(), e);
            }
        }
    }

    private void apply(Cluster.Builder builder) {
        if (backend != null) {
            builder.backend(backend);
        }
        builder.brokers(brokers).controllers(controllers).combined(combined);
        transactionVersion.ifPresent(level -> builder.feature(TRANSACTION_VERSION, level));
        pairs(config, "configs()").forEach(builder::config);
    }

    private Map<String, String> pairs(String text, String where) {
        Map<String, String> pairs = new TreeMap<>();
        if (text.isBlank()) {
            return pairs;
        }
        // A value may contain commas: only a comma before the next "name=" separates pairs.
        for (String pair : text.split(",(?=\\s*[A-Za-z0-9._-]+=)", -1)) {
            int equals = pair.indexOf('=');
            if (equals < 1) {
                throw new ExtensionConfigurationException(place() + ": " + where + " has [" + pair
                        + "], which is not a pair: write [name=value], several with commas");
            }
            pairs.put(
                    pair.substring(0, equals).strip(),
                    pair.substring(equals + 1).strip());
        }
        return pairs;
    }

    /** Returns where the matrix is declared, for error messages. */
    String place() {
        return "@ClusterMatrix on method " + method.getName();
    }

    /** Returns the display name of the invocation. */
    @Override
    public String toString() {
        return (backend == null ? "" : "backend=" + backend + ", ") + "brokers=" + brokers + ", controllers="
                + controllers + (combined ? " combined" : " apart")
                + (transactionVersion.isPresent()
                        ? ", " + TRANSACTION_VERSION + "=" + transactionVersion.getAsInt()
                        : "")
                + (config.isBlank() ? "" : ", " + config) + client;
    }
}
