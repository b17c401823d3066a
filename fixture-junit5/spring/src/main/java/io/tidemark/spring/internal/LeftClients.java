package io.tidemark.spring.internal;

import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.KafkaAdminClient;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.Cluster;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the Kafka clients that an instance leaves to the end of its process, in the fields of its beans. A client is the instance's
 * only if it is connected to its gateway, so those of the test and of other instances stay open. Thread-safe.
 */
final class LeftClients implements BeanPostProcessor {
    private static final Logger LOG = LoggerFactory.getLogger(LeftClients.class);
    private static final int MOST_OBJECTS = 50_000;
    private static final int MOST_ELEMENTS = 1_000;

    /** These libraries have many objects, and no client of the application. */
    private static final Pattern SKIPPED = Pattern.compile(
            "(javax?|jakarta|jdk|sun|com\\.(sun|zaxxer|fasterxml)|tools\\.jackson|ch\\.qos|io\\.(netty|micrometer)"
                    + "|org\\.(hibernate|h2|mockito|testcontainers|apache\\.(kafka|catalina|logging)|springframework(?!\\.(kafka\\.(?!test)|integration))))\\.");

    private final Queue<Object> beans = new ConcurrentLinkedQueue<>();
    private final Set<String> gateway;

    /** @param holder the class whose field has the object, perhaps in a collection */
    private record Held(Object object, Class<?> holder) {}

    LeftClients(String bootstrapServers) {
        gateway = KafkaRoutes.addressesIn(bootstrapServers);
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (!isSkipped(bean.getClass()) || bean instanceof AutoCloseable) {
            beans.add(bean);
        }
        return bean;
    }

    /** Forgets the beans, and returns what closes their clients without sending the records that still wait. */
    Runnable take() {
        Queue<Held> next = new ArrayDeque<>();
        beans.forEach(bean -> next.add(new Held(bean, bean.getClass())));
        beans.clear();
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        List<Runnable> endings = new ArrayList<>();
        while (!next.isEmpty() && seen.size() < MOST_OBJECTS) {
            Held held = next.remove();
            if (seen.add(held.object())) {
                attempt(() -> endingOf(held).ifPresentOrElse(endings::add, () -> addParts(held, next)));
            }
        }
        return () -> endings.forEach(LeftClients::attempt);
    }

    private static void attempt(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | LinkageError e) {
            LOG.debug("A client of an instance that has ended may stay open", e);
        }
    }

    private static boolean isSkipped(Class<?> type) {
        return type == io.tidemark.Cluster.class
                || SKIPPED.matcher(type.getName()).lookingAt();
    }

    private static void addParts(Held held, Queue<Held> next) {
        Object object = held.object();
        elementsOf(object)
                .limit(MOST_ELEMENTS)
                .filter(Objects::nonNull)
                .forEach(element -> next.add(new Held(element, held.holder())));
        for (Class<?> type = object.getClass(); type != null && !isSkipped(type); type = type.getSuperclass()) {
            ReflectionUtils.doWithLocalFields(type, field -> {
                if (!Modifier.isStatic(field.getModifiers())
                        && !field.getType().isPrimitive()
                        && field.trySetAccessible()) {
                    Optional.ofNullable(field.get(object))
                            .ifPresent(value -> next.add(new Held(value, field.getDeclaringClass())));
                }
            });
        }
    }

    private static Stream<?> elementsOf(Object object) {
        if (object instanceof Object[] array) {
            return Arrays.stream(array);
        }
        // The collection of a library may load its elements from a server.
        if (!object.getClass().getName().startsWith("java.util.")) {
            return Stream.empty();
        }
        if (object instanceof Map<?, ?> map) {
            return map.values().stream();
        }
        if (object instanceof AtomicReference<?> reference) {
            return Stream.ofNullable(reference.get());
        }
        if (object instanceof Optional<?> optional) {
            return optional.stream();
        }
        return object instanceof Collection<?> all ? all.stream() : Stream.empty();
    }

    private Optional<Runnable> endingOf(Held held) {
        Object object = held.object();
        if (object instanceof KafkaProducer<?, ?> producer && isOwn(producer) && isAlive(producer, "ioThread")) {
            return Optional.of(() -> producer.close(Duration.ZERO));
        }
        if (object instanceof KafkaAdminClient admin && isOwn(admin) && isAlive(admin, "thread")) {
            // With no time at all, it would wait for its thread without a limit.
            return Optional.of(() -> admin.close(Duration.ofMillis(1)));
        }
        if (object instanceof KafkaConsumer<?, ?> consumer && isOwn(consumer)) {
            return Optional.of(() -> end(consumer, held.holder()));
        }
        String type = object.getClass().getName();
        if (type.equals("org.apache.kafka.streams.KafkaStreams") && isOwn(ByName.field(object, "adminClient"))) {
            return Optional.of(() -> closeAtOnce(object));
        }
        if (type.equals("org.springframework.kafka.listener.KafkaMessageListenerContainer")
                && ((Lifecycle) object).isRunning()
                && isOwn(ByName.fieldAt(object, "listenerConsumer", "consumer"))) {
            return Optional.of(() -> ((SmartLifecycle) object).stop(() -> {}));
        }
        return Optional.empty();
    }

    private static boolean isAlive(Object client, String field) {
        return !(ByName.field(client, field) instanceof Thread thread) || thread.isAlive();
    }

    private boolean isOwn(@Nullable Object client) {
        Object inner = Optional.ofNullable(ByName.fieldAt(client, "delegate")).orElse(client);
        Object metadata = ByName.fieldAt(inner, "metadata");
        Object known =
                metadata == null ? ByName.fieldAt(inner, "metadataManager", "cluster") : ByName.read(metadata, "fetch");
        return !Objects.equals(ByName.fieldAt(inner, "closed"), true)
                && known instanceof Cluster cluster
                && cluster.nodes().stream()
                        .anyMatch(node ->
                                gateway.contains(node.host().replace("localhost", "127.0.0.1") + ":" + node.port()));
    }

    /** A loop that catches all exceptions would spin on a closed consumer, so one that may be in use is only woken up. */
    private static void end(KafkaConsumer<?, ?> consumer, Class<?> holder) {
        if (Thread.getAllStackTraces().values().stream()
                .flatMap(Stream::of)
                .anyMatch(frame -> frame.getClassName().startsWith(holder.getName()))) {
            consumer.wakeup();
            return;
        }
        try {
            closeAtOnce(consumer);
        } catch (ConcurrentModificationException e) {
            consumer.wakeup();
        }
    }

    private static void closeAtOnce(Object client) {
        ReflectionUtils.invokeMethod(
                ClassUtils.getMethod(client.getClass(), "close", Duration.class), client, Duration.ZERO);
    }
}
