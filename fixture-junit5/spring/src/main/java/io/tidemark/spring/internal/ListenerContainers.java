package io.tidemark.spring.internal;

import io.tidemark.clients.LocalClients.Listener;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.ContainerProperties.AckMode;
import org.springframework.kafka.listener.MessageListenerContainer;

/** Finds the containers of the Kafka listeners in a context. Loaded only with Spring for Apache Kafka. */
record ListenerContainers(ConfigurableApplicationContext context) {
    static final String TYPE = "org.springframework.kafka.listener.MessageListenerContainer";

    /** Returns a container for each consumer. */
    Stream<MessageListenerContainer> ofConsumers() {
        return ofListeners().flatMap(ListenerContainers::childrenOf);
    }

    /** Returns the listener of each running consumer. */
    Map<String, Listener> byClientId() {
        Map<String, Listener> listeners = new HashMap<>();
        ofListeners()
                .forEach(parent -> childrenOf(parent).forEach(child -> {
                    // The field is missing while a container is stopped, and in that of a share group.
                    if (ByName.fieldAt(child, "listenerConsumer", "autoCommit") instanceof Boolean isAutomatic) {
                        AckMode mode = child.getContainerProperties().getAckMode();
                        Listener listener = new Listener(
                                String.valueOf(parent.getListenerId()),
                                isAutomatic || mode == AckMode.TIME || mode == AckMode.COUNT_TIME);
                        child.metrics().keySet().forEach(clientId -> listeners.put(clientId, listener));
                    }
                }));
        return listeners;
    }

    private Stream<MessageListenerContainer> ofListeners() {
        return Stream.concat(
                context.getBeansOfType(MessageListenerContainer.class, false, false).values().stream(),
                context.getBeansOfType(KafkaListenerEndpointRegistry.class, false, false).values().stream()
                        .flatMap(registry -> registry.getListenerContainers().stream()));
    }

    private static Stream<? extends MessageListenerContainer> childrenOf(MessageListenerContainer container) {
        return container instanceof ConcurrentMessageListenerContainer<?, ?> several
                ? several.getContainers().stream()
                : Stream.of(container);
    }
}
