package io.tidemark.spring.internal;

import io.tidemark.chaos.internal.frameworks.InstanceContext.Timeout;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.MessageListenerContainer;

/**
 * Finds the timeouts of the clients that Spring has created. They have no setters, so these are their fields. If a version lacks one, the
 * outage lasts in real time, which the report says.
 */
final class RunningClients {
    private RunningClients() {}

    static List<Timeout> timeoutsOf(
            List<? extends ProducerFactory<?, ?>> factories, List<MessageListenerContainer> listeners) {
        return Stream.concat(
                        factories.stream()
                                .distinct()
                                .flatMap(RunningClients::producersOf)
                                .flatMap(RunningClients::ofProducer),
                        listeners.stream().flatMap(RunningClients::ofCommits))
                .toList();
    }

    /** Transactional producers are in the cache while no transaction is open. */
    private static Stream<Object> producersOf(ProducerFactory<?, ?> factory) {
        Stream<?> cached = ByName.field(factory, "cache") instanceof Map<?, ?> cache
                ? cache.values().stream().flatMap(queue -> ((Collection<?>) queue).stream())
                : Stream.empty();
        return Stream.concat(Stream.ofNullable(ByName.field(factory, "producer")), cached)
                .flatMap(closeSafe -> Stream.ofNullable(ByName.field(closeSafe, "delegate")));
    }

    /** Returns both or none, because it matters which of them ends first. */
    private static Stream<Timeout> ofProducer(Object producer) {
        Object accumulator = ByName.field(producer, "accumulator");
        return accumulator != null
                        && ByName.field(accumulator, "deliveryTimeoutMs") instanceof Integer deliveryMs
                        && ByName.field(producer, "maxBlockTimeMs") instanceof Long blockMs
                ? Stream.of(
                        new Timeout(
                                true,
                                Duration.ofMillis(deliveryMs),
                                time -> ByName.setField(accumulator, "deliveryTimeoutMs", (int) time.toMillis())),
                        new Timeout(
                                true,
                                Duration.ofMillis(blockMs),
                                time -> ByName.setField(producer, "maxBlockTimeMs", time.toMillis())))
                : Stream.empty();
    }

    private static Stream<Timeout> ofCommits(MessageListenerContainer container) {
        if (container instanceof ConcurrentMessageListenerContainer<?, ?> concurrent) {
            return concurrent.getContainers().stream().flatMap(RunningClients::ofCommits);
        }
        Object consumer = ByName.field(container, "listenerConsumer");
        return consumer != null && ByName.field(consumer, "syncCommitTimeout") instanceof Duration timeout
                ? Stream.of(new Timeout(false, timeout, time -> ByName.setField(consumer, "syncCommitTimeout", time)))
                : Stream.empty();
    }
}
