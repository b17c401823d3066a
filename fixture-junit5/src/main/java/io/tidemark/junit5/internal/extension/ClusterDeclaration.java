package io.tidemark.junit5.internal.extension;

import io.tidemark.Cluster;
import io.tidemark.ClusterPage;
import io.tidemark.broker.acl.ResourceType;
import io.tidemark.internal.modules.SchemaRegistryProvider;
import io.tidemark.junit5.Allow;
import io.tidemark.junit5.ClusterExtension;
import io.tidemark.junit5.FromCluster;
import io.tidemark.junit5.Group;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.junit5.User;
import io.tidemark.security.Security;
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
import java.util.function.UnaryOperator;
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
public record ClusterDeclaration(
        String name,
        String place,
        String systemProperty,
        boolean shared,
        boolean onParameter,
        Settings settings,
        @Nullable ExtensionCluster extension,
        NearMisses nearMisses) {

    /** Configures a cluster. */
    public interface Settings {
        /** @param placeholders replaces {@code ${...}} in the names of topics and in configs */
        void apply(Cluster.Builder builder, UnaryOperator<String> placeholders);
    }

    private record Annotated(KafkaCluster annotation) implements Settings {
        @Override
        public void apply(Cluster.Builder builder, UnaryOperator<String> placeholders) {
            ClusterDeclaration.apply(annotation, builder, placeholders);
        }
    }

    static ClusterDeclaration of(KafkaCluster annotation, String place, String fallbackName, boolean aside) {
        return new ClusterDeclaration(
                annotation.name().isEmpty() ? fallbackName : annotation.name(),
                "@KafkaCluster on " + place,
                annotation.systemProperty(),
                annotation.shared(),
                aside,
                new Annotated(annotation),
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
        return withSettings((builder, placeholders) -> {
            settings.apply(builder, placeholders);
            more.accept(builder);
        });
    }

    /** Returns the same declaration with the values of its placeholders. */
    ClusterDeclaration resolving(UnaryOperator<String> placeholders) {
        return withSettings((builder, none) -> settings.apply(builder, placeholders));
    }

    private ClusterDeclaration withSettings(Settings other) {
        return new ClusterDeclaration(name, place, systemProperty, shared, onParameter, other, extension, nearMisses);
    }

    /** Returns a text that is equal for declarations of equal clusters, if their placeholders have equal values. */
    String request() {
        return settings instanceof Annotated annotated && annotated.toString().contains("${")
                ? annotated.toString()
                : checked(Cluster.Builder::toString);
    }

    /** Returns the same declaration with another default backend. */
    ClusterDeclaration on(BackendType defaultBackend) {
        return withSettings((builder, placeholders) -> settings.apply(builder.backend(defaultBackend), placeholders));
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
            settings.apply(builder, UnaryOperator.identity());
            return start.apply(builder);
        } catch (IllegalArgumentException e) {
            throw new ExtensionConfigurationException(place + ": " + messageOf(e), e);
        }
    }

    /** Returns the message of a refused setting, with a hint if the setting still has a placeholder. */
    static String messageOf(IllegalArgumentException refusal) {
        String message = String.valueOf(refusal.getMessage());
        return message.contains("${")
                ? message + ". No property has replaced the placeholder: that needs a Spring test with"
                        + " tidemark-fixture-spring, and a property in its files or in its annotations"
                : message;
    }

    /**
     * A cluster that a test may use until it closes {@code end}.
     *
     * @param end closes the cluster or gives it back
     */
    record Lease(Cluster cluster, AutoCloseable end) {}

    private static void apply(KafkaCluster annotation, Cluster.Builder builder, UnaryOperator<String> placeholders) {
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
        eachPair(annotation.config(), placeholders, builder::config);
        if (annotation.schemaRegistry()
                || annotation.schemas().length > 0
                || annotation.schemaRegistrySecurity() != Security.NONE) {
            builder.service(SchemaRegistryProvider.find()
                    .spec(List.of(annotation.schemas()), annotation.schemaRegistrySecurity()));
        }
        if (annotation.page()) {
            builder.service(ClusterPage.spec());
        }
        for (Allow rights : annotation.allow()) {
            allow(rights, placeholders, builder);
        }
        for (Group group : annotation.groups()) {
            String groupId = placeholders.apply(group.name());
            eachPair(group.config(), placeholders, (key, value) -> builder.groupConfig(groupId, key, value));
        }
        for (Topic topic : annotation.topics()) {
            if (topic.name().isEmpty()) {
                builder.topic(settingsOf(topic, placeholders));
            } else {
                builder.topic(placeholders.apply(topic.name()), settingsOf(topic, placeholders));
            }
        }
    }

    private static void allow(Allow rights, UnaryOperator<String> placeholders, Cluster.Builder builder) {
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
        resources.forEach(
                (type, name) -> builder.allow(rights.user(), type, placeholders.apply(name), rights.operations()));
    }

    static Consumer<TopicSpec.Builder> settingsOf(Topic topic, UnaryOperator<String> placeholders) {
        return builder -> {
            builder.partitions(topic.partitions());
            if (topic.replicationFactor() != 0) {
                builder.replicationFactor(topic.replicationFactor());
            }
            for (int partition = 0; partition < topic.replicas().length; partition++) {
                builder.replicas(partition, brokerIds(placeholders.apply(topic.replicas()[partition])));
            }
            eachPair(topic.config(), placeholders, builder::config);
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

    private static void eachPair(String[] pairs, UnaryOperator<String> placeholders, BiConsumer<String, String> take) {
        for (String written : pairs) {
            String pair = placeholders.apply(written);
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
