package io.tidemark.internal.clients.injection;

import io.tidemark.ClusterInternals;
import io.tidemark.ClusterWork;
import io.tidemark.clients.ApplicationSerdes;
import io.tidemark.clients.ClientConfig;
import io.tidemark.clients.Clients;
import io.tidemark.clients.ShareConsumers;
import io.tidemark.internal.clients.SerdeTypes;
import io.tidemark.internal.support.failures.CauseChain;
import io.tidemark.spi.InjectionPoint;
import io.tidemark.spi.InjectionScope;
import io.tidemark.spi.ParameterProvider;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Injects parameters and fields of the types {@code Producer<K, V>}, {@code Consumer<K, V>},
 * {@code ShareConsumer<K, V>} and {@code Admin}. The generic types choose the serializers, and {@link ClientConfig}
 * adds settings. The client types are compared by name, because kafka-clients may be missing on the class path.
 *
 * <pre>{@code
 * @Test
 * void sends(Producer<String, Long> producer, @ClientConfig("group.id=billing") Consumer<String, Long> consumer) {}
 * }</pre>
 */
public final class ClientParameters implements ParameterProvider {
    private static final String PRODUCER = "org.apache.kafka.clients.producer.Producer";
    private static final String CONSUMER = "org.apache.kafka.clients.consumer.Consumer";
    private static final String SHARE_CONSUMER = "org.apache.kafka.clients.consumer.ShareConsumer";
    private static final String KAFKAS_OWN = "org.apache.kafka.";
    private static final String ADMIN = "org.apache.kafka.clients.admin.Admin";

    @Override
    public boolean supports(InjectionPoint point) {
        String type = point.rawType().getName();
        return type.equals(PRODUCER) || type.equals(CONSUMER) || type.equals(SHARE_CONSUMER) || type.equals(ADMIN);
    }

    @Override
    public Object provide(InjectionPoint point, InjectionScope scope) {
        Clients clients = Clients.of(
                scope.cluster(), point.toString(), scope.clientSettings().keySet());
        scope.closeLater(ClusterWork.localClients(scope.cluster()).watch(clients));
        Map<String, String> settings = settings(point, scope.clientSettings());
        ClusterInternals.addressOfInjectedClients(scope.cluster())
                .ifPresent(address -> settings.putIfAbsent("bootstrap.servers", address));
        try {
            return make(point, scope, clients, settings);
        } catch (RuntimeException e) {
            if (e.getClass().getName().startsWith(KAFKAS_OWN)) {
                throw new IllegalArgumentException(
                        "Cannot inject " + point + ": Kafka refuses its settings " + settings + ": "
                                + CauseChain.rootOf(e).getMessage() + "; change them with @ClientConfig",
                        e);
            }
            throw e;
        }
    }

    private static Object make(
            InjectionPoint point, InjectionScope scope, Clients clients, Map<String, String> settings) {
        Map<String, Object> all = new TreeMap<>(settings);
        return switch (point.rawType().getName()) {
            case PRODUCER ->
                clients.producer(
                        argument(scope, point, 0, all, "key.serializer"),
                        argument(scope, point, 1, all, "value.serializer"),
                        all);
            case CONSUMER -> {
                requireServed(scope, point, settings);
                yield clients.consumer(
                        argument(scope, point, 0, all, "key.deserializer"),
                        argument(scope, point, 1, all, "value.deserializer"),
                        all);
            }
            case SHARE_CONSUMER -> {
                ShareConsumers.requireServed(scope.cluster(), point);
                yield ShareConsumers.create(
                        clients,
                        argument(scope, point, 0, all, "key.deserializer"),
                        argument(scope, point, 1, all, "value.deserializer"),
                        all);
            }
            default -> clients.admin(settings);
        };
    }

    private static void requireServed(InjectionScope scope, InjectionPoint point, Map<String, String> settings) {
        if (ConsumerProtocol.VALUE.equalsIgnoreCase(settings.get(ConsumerProtocol.SETTING))) {
            try {
                ConsumerProtocol.requireServed(scope.cluster());
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("Cannot inject " + point + ": " + e.getMessage(), e);
            }
        }
    }

    private static Map<String, String> settings(InjectionPoint point, Map<String, String> fallback) {
        Map<String, String> settings = new TreeMap<>(fallback);
        if (!point.rawType().getName().equals(CONSUMER)) {
            // Only consumers know this setting; other clients would log a warning.
            settings.remove(ConsumerProtocol.SETTING);
        }
        for (ClientConfig config : point.annotationsOfType(ClientConfig.class)) {
            for (String pair : config.value()) {
                int equals = pair.indexOf('=');
                if (equals < 1) {
                    throw new IllegalArgumentException("Cannot inject " + point + ": @ClientConfig has [" + pair
                            + "], which is not a pair: write [name=value], for example [linger.ms=5]");
                }
                settings.put(
                        pair.substring(0, equals).strip(),
                        pair.substring(equals + 1).strip());
            }
        }
        // If the place itself chooses the protocol, Kafka says which of its settings do not fit.
        if (Objects.equals(settings.get(ConsumerProtocol.SETTING), fallback.get(ConsumerProtocol.SETTING))) {
            ConsumerProtocol.removeRefused(settings);
        }
        return settings;
    }

    /**
     * Returns the type of keys or values. Any type is allowed if the settings name a serializer. If only the application
     * has a serializer for the type, it is added to the settings.
     */
    private static Class<?> argument(
            InjectionScope scope, InjectionPoint point, int index, Map<String, Object> settings, String serializer) {
        if (settings.containsKey(serializer)) {
            return Object.class;
        }
        if (!(point.type() instanceof ParameterizedType type)) {
            String simple = point.rawType().getSimpleName();
            throw new IllegalArgumentException("Cannot inject " + point + ": the raw type [" + simple
                    + "] does not say how keys and values are serialized; write for example " + simple
                    + "<String, String>");
        }
        Type argument = type.getActualTypeArguments()[index];
        if (argument instanceof WildcardType wildcard) {
            argument = wildcard.getUpperBounds()[0];
        }
        try {
            return SerdeTypes.classOf(
                    argument,
                    other -> !scope.cluster().serdeConfig(other, serializer).isEmpty());
        } catch (IllegalArgumentException e) {
            String refusal = "Cannot inject " + point + ": " + e.getMessage() + ", or name yours with @ClientConfig(\""
                    + serializer + "=...\")";
            Optional<JsonSerdes> json = argument instanceof Class<?> named && named.isRecord()
                    ? Optional.of(new JsonSerdes(named))
                    : Optional.empty();
            ApplicationSerdes application = scope.applicationSerdes()
                    .or(() -> json)
                    .orElseThrow(() -> new IllegalArgumentException(refusal, e));
            try {
                settings.putAll(GivenSerde.settings(application, argument, serializer));
                return Object.class;
            } catch (IllegalArgumentException ofApplication) {
                throw new IllegalArgumentException(refusal + ". " + ofApplication.getMessage(), ofApplication);
            }
        }
    }
}
