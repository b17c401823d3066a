package io.tidemark.spring.internal;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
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
public final class StoppedListeners {
    private StoppedListeners() {}

    /** Returns a thread-safe check. */
    public static BooleanSupplier in(ConfigurableApplicationContext context) {
        List<BooleanSupplier> checks = new CopyOnWriteArrayList<>();
        if (context.isActive() && ByName.isPresent("org.springframework.kafka.listener.MessageListenerContainer")) {
            Containers.addChecks(context, checks);
            if (ByName.isPresent("org.apache.kafka.streams.KafkaStreams")) {
                Streams.addChecks(context, checks);
            }
        }
        return () -> checks.stream().anyMatch(BooleanSupplier::getAsBoolean);
    }

    private static final class Containers {
        /** Before Spring Kafka 2.8, a stopped listener shows only by its silence. */
        private static final boolean KNOWS_STATE =
                ClassUtils.hasMethod(MessageListenerContainer.class, "isInExpectedState");

        private static boolean hasFailed(MessageListenerContainer container) {
            return KNOWS_STATE && !container.isInExpectedState();
        }

        static void addChecks(ConfigurableApplicationContext context, List<BooleanSupplier> checks) {
            context.getBeansOfType(MessageListenerContainer.class, false, false)
                    .values()
                    .forEach(container -> checks.add(() -> hasFailed(container)));
            context.getBeansOfType(KafkaListenerEndpointRegistry.class, false, false)
                    .values()
                    .forEach(registry -> checks.add(
                            () -> registry.getListenerContainers().stream().anyMatch(Containers::hasFailed)));
            // Spring regards the stop of a fenced container as expected.
            AtomicBoolean isFenced = new AtomicBoolean();
            context.addApplicationListener(event -> {
                if (event instanceof ConsumerStoppedEvent stopped
                        && stopped.getReason() == ConsumerStoppedEvent.Reason.FENCED) {
                    isFenced.set(true);
                } else if (event instanceof ConsumerStoppedEvent stopped
                        && stopped.getContainer(Object.class) instanceof MessageListenerContainer container) {
                    // The containers of Spring Cloud Stream are no beans.
                    checks.add(() -> hasFailed(container));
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
