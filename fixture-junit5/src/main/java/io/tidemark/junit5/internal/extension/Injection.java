package io.tidemark.junit5.internal.extension;

import io.tidemark.Cluster;
import io.tidemark.ClusterClock;
import io.tidemark.TopicHandle;
import io.tidemark.clients.ApplicationSerdes;
import io.tidemark.clients.ClientConfig;
import io.tidemark.internal.modules.SchemaRegistryProvider;
import io.tidemark.junit5.BootstrapServers;
import io.tidemark.junit5.FromCluster;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.junit5.internal.nested.NestedInvocation;
import io.tidemark.spi.InjectionPoint;
import io.tidemark.spi.InjectionScope;
import io.tidemark.spi.ParameterProvider;
import java.lang.annotation.Annotation;
import java.lang.reflect.Executable;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/**
 * Decides which parameters and fields can be injected, and creates their values. Parameters and fields with an
 * annotation of another framework are ignored, unless they also have one of this module.
 *
 * @param providers the parameter providers on the class path, for example that of {@code Chaos}
 * @param owners the cluster owners on the class path, for example that of Spring
 */
record Injection(List<ParameterProvider> providers, List<ClusterOwner> owners) {
    private static final List<Class<? extends Annotation>> OURS =
            List.of(FromCluster.class, BootstrapServers.class, Topic.class, ClientConfig.class);

    private static final String DEFAULT_PROPERTY = "bootstrap.servers";

    /** Annotations that describe a value but do not request an injection by another framework. */
    private static final Set<String> NULLNESS =
            Set.of("Nullable", "NonNull", "NotNull", "Nonnull", "CheckForNull", "Deprecated");

    private static final Set<String> CONSTRUCTORS_OF_BEANS = Set.of("Autowired", "Inject");

    static Injection load() {
        return new Injection(all(ParameterProvider.class), all(ClusterOwner.class));
    }

    private static <T> List<T> all(Class<T> service) {
        return ServiceLoader.load(service).stream()
                .map(ServiceLoader.Provider::get)
                .toList();
    }

    /** Returns true if a {@link ClusterOwner} keeps the clusters of a test class. */
    boolean isOwned(Class<?> testClass) {
        return owners.stream().anyMatch(owner -> owner.owns(testClass));
    }

    /** Returns the clusters that a {@link ClusterOwner} keeps for a test class. */
    Optional<OwnedClusters> ownedClusters(ExtensionContext context) {
        return owners.stream()
                .filter(owner -> owner.owns(context.getRequiredTestClass()))
                .findFirst()
                .map(owner -> clustersOf(owner, context));
    }

    /** Returns the serializers of the application that a {@link ClusterOwner} runs for a test. */
    Optional<ApplicationSerdes> applicationSerdes(ExtensionContext context) {
        return owners.stream()
                .flatMap(owner -> owner.serdesOf(context).stream())
                .findFirst();
    }

    /** A nested run must not find the records or the clock of the one before it. */
    private static @Nullable OwnedClusters clustersOf(ClusterOwner owner, ExtensionContext context) {
        Class<?> testClass = context.getRequiredTestClass();
        if (context.getConfigurationParameter(NestedInvocation.IS_NESTED).isPresent()) {
            context.getRoot().getStore(Namespace.create(Injection.class)).put(testClass, (StoredResource)
                    () -> owner.discard(testClass));
        }
        return owner.clustersOf(context);
    }

    /**
     * Returns the annotation of this module that requests a value, for example {@code @Topic}; null if there is none.
     */
    static @Nullable String requestingAnnotation(InjectionPoint point) {
        for (Class<? extends Annotation> annotation : OURS) {
            if (!point.annotationsOfType(annotation).isEmpty()) {
                return "@" + annotation.getSimpleName();
            }
        }
        return null;
    }

    /** Returns the annotations of this module that declare a cluster or request a value. */
    static List<Annotation> annotationsOf(InjectionPoint point) {
        List<Annotation> all = new ArrayList<>(point.annotationsOfType(KafkaCluster.class));
        OURS.forEach(annotation -> all.addAll(point.annotationsOfType(annotation)));
        return all;
    }

    static boolean belongsToOtherFramework(InjectionPoint point) {
        if (requestingAnnotation(point) != null
                || !point.annotationsOfType(KafkaCluster.class).isEmpty()) {
            return false;
        }
        for (Annotation annotation : point.annotations().getAnnotations()) {
            Class<?> type = annotation.annotationType();
            // A module that provides a type can have an annotation for its settings beside it.
            boolean isOfProvider = type.getPackageName().equals(point.rawType().getPackageName());
            if (!isOfProvider && !NULLNESS.contains(type.getSimpleName())) {
                return true;
            }
        }
        return false;
    }

    /** Returns true for a constructor whose parameters are all injected by Spring or CDI. */
    static boolean fillsAllParameters(Executable executable) {
        return Stream.of(executable.getAnnotations())
                .anyMatch(annotation -> CONSTRUCTORS_OF_BEANS.contains(
                        annotation.annotationType().getSimpleName()));
    }

    /** Returns true for a generic type without type arguments. */
    static boolean isRaw(InjectionPoint point) {
        return point.rawType().getTypeParameters().length > 0 && !(point.type() instanceof ParameterizedType);
    }

    /** Returns true if a value of this type can be injected without an annotation. */
    boolean supports(InjectionPoint point) {
        return point.rawType() == Cluster.class
                || point.rawType() == ClusterClock.class
                || isRegistry(point)
                || isProvided(point);
    }

    private static boolean isRegistry(InjectionPoint point) {
        return point.rawType().getName().equals(SchemaRegistryProvider.SERVICE_CLASS);
    }

    /** Returns true if a provider supplies the value. Other extensions may support the same type. */
    boolean isProvided(InjectionPoint point) {
        return providers.stream().anyMatch(provider -> provider.supports(point));
    }

    /**
     * Creates the value for a parameter or field.
     *
     * @throws IllegalArgumentException if that is impossible; the message says what is possible
     */
    Object valueOf(InjectionPoint point, TestScope scope) {
        requireOneAnnotation(point);
        InjectionScope of = scopeFor(point, scope);
        List<ClientConfig> clientConfigs = point.annotationsOfType(ClientConfig.class);
        if (!clientConfigs.isEmpty() && !point.rawType().getName().startsWith("org.apache.kafka.clients.")) {
            throw new IllegalArgumentException("Cannot inject " + point
                    + ": @ClientConfig needs a Producer, a Consumer or an Admin, but the type is ["
                    + point.type().getTypeName() + "]");
        }
        List<BootstrapServers> address = point.annotationsOfType(BootstrapServers.class);
        if (!address.isEmpty()) {
            return addressOf(point, of.cluster(), address.getLast());
        }
        List<Topic> topics = point.annotationsOfType(Topic.class);
        if (!topics.isEmpty()) {
            return topicOf(point, of.cluster(), topics.getLast(), scope.placeholders());
        }
        if (point.rawType() == Cluster.class) {
            return of.cluster();
        }
        if (point.rawType() == ClusterClock.class) {
            return of.cluster().clock();
        }
        if (isRegistry(point)) {
            return of.cluster()
                    .services()
                    .find(point.rawType())
                    .orElseThrow(() -> new IllegalArgumentException("Cannot inject " + point
                            + ": its cluster has no schema registry; add schemaRegistry = true to @KafkaCluster"));
        }
        for (ParameterProvider provider : providers) {
            if (provider.supports(point)) {
                return provider.provide(point, of);
            }
        }
        throw new IllegalArgumentException("Cannot inject " + point + ": nothing provides a ["
                + point.type().getTypeName() + "]; use a Cluster, ClusterClock, Producer, Consumer, Admin or Chaos, or"
                + " a String with @Topic or @BootstrapServers");
    }

    /** Rejects a parameter or field with several annotations that each determine the value. */
    static void requireOneAnnotation(InjectionPoint point) {
        List<String> asked = Stream.of(KafkaCluster.class, BootstrapServers.class, Topic.class, ClientConfig.class)
                .filter(annotation -> !point.annotationsOfType(annotation).isEmpty())
                .map(annotation -> "@" + annotation.getSimpleName())
                .toList();
        if (asked.size() > 1) {
            throw new IllegalArgumentException("Cannot inject " + point + ": " + String.join(" and ", asked)
                    + " contradict each other; keep one of them");
        }
    }

    private static InjectionScope scopeFor(InjectionPoint point, TestScope scope) {
        List<FromCluster> from = point.annotationsOfType(FromCluster.class);
        String name = from.isEmpty() ? "" : from.getLast().value();
        return name.isEmpty() ? scope : new ScopeOfCluster(scope, scope.clusterNamed(name, point.toString()));
    }

    private static Object addressOf(InjectionPoint point, Cluster cluster, BootstrapServers annotation) {
        String address;
        try {
            address = annotation.listener().isEmpty()
                    ? cluster.bootstrapServers()
                    : cluster.bootstrapServers(annotation.listener());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("Cannot inject " + point + ": " + e.getMessage(), e);
        }
        if (point.rawType() == String.class) {
            requireNoProperty(point, annotation);
            return address;
        }
        if (annotation.property().isBlank()) {
            throw new IllegalArgumentException("Cannot inject " + point
                    + ": @BootstrapServers has the property() [" + annotation.property()
                    + "]; set it to the one that the application reads, for example [kafka.address]");
        }
        if (point.rawType() == Properties.class) {
            Properties properties = new Properties();
            properties.setProperty(annotation.property(), address);
            return properties;
        }
        if (point.rawType() == Map.class && isOfStrings(point.type())) {
            return Map.of(annotation.property(), address);
        }
        throw new IllegalArgumentException("Cannot inject " + point
                + ": @BootstrapServers needs a String, a Map<String, String> or Properties, but the type is ["
                + point.type().getTypeName() + "]");
    }

    /** Rejects a property name on a String, which would have no effect. */
    private static void requireNoProperty(InjectionPoint point, BootstrapServers annotation) {
        if (!annotation.property().equals(DEFAULT_PROPERTY)) {
            throw new IllegalArgumentException("Cannot inject " + point + ": @BootstrapServers has the property() ["
                    + annotation.property()
                    + "], which has no effect on a String; change the type to Map<String, String>, or for a system"
                    + " property set systemProperty() of @KafkaCluster");
        }
    }

    private static boolean isOfStrings(Type map) {
        return !(map instanceof ParameterizedType generic)
                || Arrays.stream(generic.getActualTypeArguments())
                        .allMatch(argument -> argument == String.class || argument == Object.class);
    }

    private static Object topicOf(
            InjectionPoint point, Cluster cluster, Topic topic, UnaryOperator<String> placeholders) {
        if (point.rawType() != String.class && point.rawType() != TopicHandle.class) {
            throw new IllegalArgumentException("Cannot inject " + point
                    + ": @Topic needs a String or a TopicHandle, but the type is ["
                    + point.type().getTypeName() + "]");
        }
        String name;
        try {
            name = topic.name().isEmpty()
                    ? cluster.createTopic(ClusterDeclaration.settingsOf(topic, placeholders))
                    : cluster.createTopic(
                            placeholders.apply(topic.name()), ClusterDeclaration.settingsOf(topic, placeholders));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("Cannot inject " + point + ": " + ClusterDeclaration.messageOf(e), e);
        }
        return point.rawType() == String.class ? name : cluster.topic(name);
    }

    /** A scope for one cluster that was selected with {@link FromCluster}. */
    private record ScopeOfCluster(TestScope scope, Cluster cluster) implements InjectionScope {
        @Override
        public Map<String, String> clientSettings() {
            return scope.clientSettings();
        }

        @Override
        public Optional<ApplicationSerdes> applicationSerdes() {
            return scope.applicationSerdes();
        }

        @Override
        public void keepEvidenceIf(BooleanSupplier mayFail) {
            scope.keepEvidenceIf(mayFail);
        }

        @Override
        public void closeLater(AutoCloseable resource) {
            scope.closeLater(resource);
        }

        @Override
        public <T extends AutoCloseable> T shared(Class<T> type, java.util.function.Supplier<T> make) {
            return scope.shared(type, cluster, make);
        }
    }
}
