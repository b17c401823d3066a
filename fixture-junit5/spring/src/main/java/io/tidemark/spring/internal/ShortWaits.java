package io.tidemark.spring.internal;

import io.tidemark.chaos.internal.frameworks.InstanceContext;
import io.tidemark.chaos.internal.frameworks.InstanceContext.RetryPauses;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.config.StreamsBuilderFactoryBean;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/** Shortens the heartbeats, back-offs and commit intervals of an instance, before its listeners start. Configured intervals stay. */
record ShortWaits(
        RetryPauses shortened,
        ConfigurableListableBeanFactory beans,
        Optional<InstanceContext.Timers> timers,
        Consumer<Supplier<List<InstanceContext.Timeout>>> onClients)
        implements BeforeListeners {
    /** The property that switches this off. */
    static final String PROPERTY = "tidemark.short-waits";

    private static final String HEARTBEAT = "heartbeat.interval.ms";
    private static final String SHORT_MS = "100";

    /** Where a container has an object with a field {@code backOff}. */
    private static final List<String> RETRIERS = List.of(
            "commonErrorHandler.failureTracker",
            "commonErrorHandler.fallbackBatchHandler",
            "errorHandler.failureTracker",
            "afterRollbackProcessor.failureTracker");

    @Override
    public void start() {
        // A scheduled task may count its own attempts. It needs an outage of real length, unless it is run early.
        // Spring registers the tasks of a configurer only when the listeners have started.
        boolean hasTimers = beansOf(SchedulingConfigurer.class).findAny().isPresent()
                || beansOf(ScheduledTaskHolder.class)
                        .anyMatch(holder -> !holder.getScheduledTasks().isEmpty());
        List<MessageListenerContainer> listeners = Stream.concat(
                        beansOf(MessageListenerContainer.class),
                        beansOf(KafkaListenerEndpointRegistry.class)
                                .flatMap(registry -> registry.getListenerContainers().stream()))
                .filter(AbstractMessageListenerContainer.class::isInstance)
                .toList();
        timers.filter(taker -> !beans.containsSingleton(EarlyScheduler.class.getName()))
                .ifPresent(taker ->
                        beans.registerSingleton(EarlyScheduler.class.getName(), new EarlyScheduler(taker, beans)));
        listeners.forEach(container -> {
            shortenHeartbeats(container);
            if (!hasTimers || timers.isPresent()) {
                RETRIERS.forEach(path -> ShortBackOff.install(container, path, shortened));
            }
        });
        onClients.accept(() -> RunningClients.timeoutsOf(
                Stream.concat(
                                beansOf(ProducerFactory.class),
                                beansOf(KafkaTemplate.class).map(KafkaTemplate::getProducerFactory))
                        .<ProducerFactory<?, ?>>map(factory -> factory)
                        .toList(),
                listeners));
        if (ByName.isPresent("org.apache.kafka.streams.KafkaStreams")) {
            for (StreamsBuilderFactoryBean streams :
                    beansOf(StreamsBuilderFactoryBean.class).toList()) {
                shortenStreams(streams);
            }
        }
    }

    private <T> Stream<T> beansOf(Class<T> type) {
        return beans.getBeansOfType(type, false, false).values().stream();
    }

    private static void shortenHeartbeats(MessageListenerContainer container) {
        if (ByName.field(container, "consumerFactory") instanceof DefaultKafkaConsumerFactory<?, ?> factory) {
            Properties own = container.getContainerProperties().getKafkaConsumerProperties();
            Map<Object, Object> all = new HashMap<>(factory.getConfigurationProperties());
            own.stringPropertyNames().forEach(name -> all.put(name, own.getProperty(name)));
            all.putAll(own);
            if (hasDefaultHeartbeats(all)) {
                // Containers of one factory may share these properties.
                Properties changed = (Properties) own.clone();
                changed.setProperty(HEARTBEAT, SHORT_MS);
                container.getContainerProperties().setKafkaConsumerProperties(changed);
            }
        }
    }

    private static void shortenStreams(StreamsBuilderFactoryBean streams) {
        Properties config = streams.getStreamsConfiguration();
        if (config != null) {
            if (hasDefaultHeartbeats(config)) {
                config.setProperty(HEARTBEAT, SHORT_MS);
            }
            config.putIfAbsent("commit.interval.ms", SHORT_MS);
            streams.setStreamsConfiguration(config);
        }
    }

    /** The newer protocols get their interval from the broker, and their clients refuse the config. Streams allows prefixes. */
    private static boolean hasDefaultHeartbeats(Map<?, ?> config) {
        return config.entrySet().stream()
                .noneMatch(one -> one.getKey().toString().endsWith(HEARTBEAT)
                        || (one.getKey().toString().endsWith("group.protocol")
                                && !String.valueOf(one.getValue()).strip().equalsIgnoreCase("classic")));
    }
}
