package io.tidemark.junit5;

import io.tidemark.Cluster;
import io.tidemark.ClusterPage;
import io.tidemark.broker.acl.ResourceType;
import io.tidemark.schemas.SchemaRegistryProvider;
import io.tidemark.settings.BackendType;
import io.tidemark.settings.NearMisses;
import io.tidemark.settings.TopicSpec;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/**
 * A cluster that a test declares.
 *
 * @param name the name for {@link FromCluster}; empty if it has none
 * @param place where it is declared, for error messages; place and name together are unique in a scope
 * @param systemProperty the system property that contains its address; empty for none
 * @param shared true if the cluster may be reused by other tests
 * @param onParameter true if it is declared on a parameter: other parameters get it only by its name, or if there is no
 *     other
 * @param settings configures the cluster
 * @param extension the {@link ClusterExtension} that declares it, or null; it is notified when the cluster starts
 * @param nearMisses what to do if a test on it has passed only by luck
 */
record ClusterDeclaration(
        String name,
        String place,
        String systemProperty,
        boolean shared,
        boolean onParameter,
        Consumer<Cluster.Builder> settings,
        @Nullable ExtensionCluster extension,
        NearMisses nearMisses) {

    static ClusterDeclaration of(KafkaCluster annotation, String place, String fallbackName, boolean aside) {
        return new ClusterDeclaration(
                annotation.name().isEmpty() ? fallbackName : annotation.name(),
                "@KafkaCluster on " + place,
                annotation.systemProperty(),
                annotation.shared(),
                aside,
                builder -> apply(annotation, builder),
                null,
                annotation.nearMisses());
    }

    /** Returns place and name for error messages. */
    String description() {
        return name.isEmpty() ? place : place + " named [" + name + "]";
    }

    ClusterDeclaration at(String otherPlace) {
        return new ClusterDeclaration(
                name, otherPlace, systemProperty, shared, onParameter, settings, extension, nearMisses);
    }

    ClusterDeclaration with(Consumer<Cluster.Builder> more) {
        return new ClusterDeclaration(
                name, place, systemProperty, shared, onParameter, settings.andThen(more), extension, nearMisses);
    }

    /** Returns the same declaration with another default backend. */
    ClusterDeclaration on(BackendType defaultBackend) {
        Consumer<Cluster.Builder> first = builder -> builder.backend(defaultBackend);
        return new ClusterDeclaration(
                name, place, systemProperty, shared, onParameter, first.andThen(settings), extension, nearMisses);
    }

    /** Starts the cluster, or takes a shared one. Closing the lease closes the cluster or gives it back. */
    Lease start(SharedClusters sharedClusters) {
        Cluster early = extension == null ? null : extension.takeEarly();
        if (early != null) {
            return new Lease(early, early);
        }
        if (!shared) {
            Cluster cluster = start();
            return new Lease(cluster, cluster);
        }
        return announced(checked(sharedClusters::lease));
    }

    /** Starts a new cluster, which the caller has to close. */
    Cluster start() {
        Cluster cluster = checked(Cluster.Builder::start);
        announce(cluster);
        return cluster;
    }

    /** Registers a shared cluster with the extension that declares it, until the lease is closed. */
    Lease announced(Lease lease) {
        if (extension == null) {
            return lease;
        }
        extension.begin(lease.cluster());
        return new Lease(lease.cluster(), () -> {
            extension.end(lease.cluster());
            lease.end().close();
        });
    }

    /** Registers a cluster with the extension that declares it, until the cluster is closed. */
    void announce(Cluster cluster) {
        if (extension != null) {
            extension.begin(cluster);
        }
    }

    private <T> T checked(Function<Cluster.Builder, T> start) {
        try {
            Cluster.Builder builder = Cluster.builder();
            settings.accept(builder);
            return start.apply(builder);
        } catch (IllegalArgumentException e) {
            throw new ExtensionConfigurationException(place + ": " + e.getMessage(), e);
        }
    }

    /**
     * A cluster that a test may use until it closes {@code end}.
     *
     * @param end closes the cluster or gives it back
     */
    record Lease(Cluster cluster, AutoCloseable end) {}

    private static void apply(KafkaCluster annotation, Cluster.Builder builder) {
        if (annotation.backend() != BackendType.DEFAULT) {
            builder.backend(annotation.backend());
        }
        if (!annotation.bootstrapServers().isEmpty()) {
            builder.bootstrapServers(annotation.bootstrapServers());
        }
        builder.brokers(annotation.brokers())
                .controllers(annotation.controllers())
                .combined(annotation.combined())
                .listeners(annotation.listeners())
                .security(annotation.security())
                .racks(annotation.racks())
                .startTimeout(Duration.ofSeconds(annotation.startTimeoutSeconds()));
        for (User user : annotation.users()) {
            if (user.password().isEmpty()) {
                builder.user(user.value());
            } else {
                builder.user(user.value(), user.password());
            }
        }
        for (String listener : annotation.advertisedListeners()) {
            builder.advertisedListener(listener);
        }
        if (annotation.seed() != 0) {
            builder.seed(annotation.seed());
        }
        eachPair(annotation.config(), builder::config);
        if (annotation.schemaRegistry() || annotation.schemas().length > 0) {
            builder.service(SchemaRegistryProvider.find().spec(List.of(annotation.schemas())));
        }
        if (annotation.page()) {
            builder.service(ClusterPage.spec());
        }
        for (Allow rights : annotation.allow()) {
            allow(rights, builder);
        }
        for (Topic topic : annotation.topics()) {
            if (topic.name().isEmpty()) {
                builder.topic(settingsOf(topic));
            } else {
                builder.topic(topic.name(), settingsOf(topic));
            }
        }
    }

    private static void allow(Allow rights, Cluster.Builder builder) {
        Map<ResourceType, String> resources = new EnumMap<>(ResourceType.class);
        resources.put(ResourceType.TOPIC, rights.topic());
        resources.put(ResourceType.GROUP, rights.group());
        resources.put(ResourceType.TRANSACTIONAL_ID, rights.transactionalId());
        resources.put(ResourceType.CLUSTER, rights.cluster() ? ResourceType.CLUSTER_NAME : "");
        resources.values().removeIf(String::isEmpty);
        if (resources.isEmpty()) {
            throw new IllegalArgumentException("@Allow for user [" + rights.user()
                    + "] names no resource: add topic, group, transactionalId or cluster");
        }
        resources.forEach((type, name) -> builder.allow(rights.user(), type, name, rights.operations()));
    }

    static Consumer<TopicSpec.Builder> settingsOf(Topic topic) {
        return builder -> {
            builder.partitions(topic.partitions());
            if (topic.replicationFactor() != 0) {
                builder.replicationFactor(topic.replicationFactor());
            }
            for (int partition = 0; partition < topic.replicas().length; partition++) {
                builder.replicas(partition, brokerIds(topic.replicas()[partition]));
            }
            eachPair(topic.config(), builder::config);
        };
    }

    private static int[] brokerIds(String list) {
        try {
            return Arrays.stream(list.split(",", -1))
                    .mapToInt(id -> Integer.parseInt(id.strip()))
                    .toArray();
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "Replicas [" + list + "] are not broker ids: separate them with commas, for example [1,2]", e);
        }
    }

    private static void eachPair(String[] pairs, BiConsumer<String, String> take) {
        for (String pair : pairs) {
            int equals = pair.indexOf('=');
            if (equals < 1) {
                throw new IllegalArgumentException(
                        "Config [" + pair + "] is not a pair: write [name=value], for example [min.insync.replicas=2]");
            }
            take.accept(
                    pair.substring(0, equals).strip(),
                    pair.substring(equals + 1).strip());
        }
    }
}
