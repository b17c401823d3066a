package io.tidemark.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.apache.kafka.streams.KafkaStreams;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.config.StreamsBuilderFactoryBean;
import org.springframework.kafka.event.ConsumerStoppedEvent;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.util.ClassUtils;

/**
 * Detects that an error has stopped a consumer of a context for good. A listener that the application stops on purpose does
 * not count. Each optional library has a nested class, which is loaded only if the library is there.
 */
final class StoppedListeners {
    private StoppedListeners() {}

    /** Returns a thread-safe check. */
    static BooleanSupplier in(ConfigurableApplicationContext context) {
        List<BooleanSupplier> checks = new ArrayList<>();
        if (context.isActive() && isPresent("org.springframework.kafka.listener.MessageListenerContainer")) {
            Containers.addChecks(context, checks);
            if (isPresent("org.apache.kafka.streams.KafkaStreams")) {
                Streams.addChecks(context, checks);
            }
        }
        return () -> checks.stream().anyMatch(BooleanSupplier::getAsBoolean);
    }

    private static boolean isPresent(String className) {
        return ClassUtils.isPresent(className, StoppedListeners.class.getClassLoader());
    }

    private static final class Containers {
        static void addChecks(ConfigurableApplicationContext context, List<BooleanSupplier> checks) {
            context.getBeansOfType(MessageListenerContainer.class, false, false)
                    .values()
                    .forEach(container -> checks.add(() -> !container.isInExpectedState()));
            context.getBeansOfType(KafkaListenerEndpointRegistry.class, false, false)
                    .values()
                    .forEach(registry -> checks.add(() -> !registry.getListenerContainers().stream()
                            .allMatch(MessageListenerContainer::isInExpectedState)));
            // Spring regards the stop of a fenced container as expected.
            AtomicBoolean isFenced = new AtomicBoolean();
            context.addApplicationListener(event -> {
                if (event instanceof ConsumerStoppedEvent stopped
                        && stopped.getReason() == ConsumerStoppedEvent.Reason.FENCED) {
                    isFenced.set(true);
                }
            });
            checks.add(isFenced::get);
        }
    }

    private static final class Streams {
        static void addChecks(ConfigurableApplicationContext context, List<BooleanSupplier> checks) {
            for (StreamsBuilderFactoryBean factory : context.getBeansOfType(
                            StreamsBuilderFactoryBean.class, false, false)
                    .values()) {
                checks.add(() -> {
                    KafkaStreams streams = factory.getKafkaStreams();
                    return streams != null && streams.state() == KafkaStreams.State.ERROR;
                });
            }
        }
    }
}
