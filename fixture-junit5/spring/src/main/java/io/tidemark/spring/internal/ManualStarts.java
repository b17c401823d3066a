package io.tidemark.spring.internal;

import io.tidemark.internal.support.waiting.Wait;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

/**
 * Starts in each instance the listeners and Kafka Streams that the test has started by hand. An application may start them by itself, for
 * example when it has loaded a cache. So the first instance gets time for that, and nothing is started in one that consumes. Thread-safe.
 */
public final class ManualStarts {
    private static final Duration OWN_START = Duration.ofSeconds(20);
    private static final Set<String> CONSUMERS = Set.of("MessageListenerContainer", "StreamsBuilderFactoryBean");

    private final Set<String> runningInTest;
    private volatile boolean areOfTest;

    /** @param own the context of the test, before it is paused */
    ManualStarts(ConfigurableApplicationContext own) {
        this.runningInTest = consumersOf(own).entrySet().stream()
                .filter(one -> one.getValue().isRunning() && !one.getValue().isAutoStartup())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Returns the consuming beans by their names, and the containers of a registry by their ids. */
    private static Map<String, SmartLifecycle> consumersOf(ConfigurableApplicationContext context) {
        Map<String, SmartLifecycle> consumers = new HashMap<>();
        ByName.singletonsOf(context).forEach((name, bean) -> {
            if (!(bean instanceof SmartLifecycle worker)) {
                return;
            }
            if (ByName.read(bean, "getListenerContainers") instanceof Collection<?> all) {
                all.forEach(container -> consumers.put(
                        name + "." + ByName.read(container, "getListenerId"), (SmartLifecycle) container));
            } else if (!Collections.disjoint(ByName.typesOf(bean), CONSUMERS)) {
                consumers.put(name, worker);
            }
        });
        return consumers;
    }

    public void startIn(ConfigurableApplicationContext instance) {
        if (runningInTest.isEmpty()) {
            return;
        }
        Map<String, SmartLifecycle> consumers = consumersOf(instance);
        if (!Wait.upTo(areOfTest ? Duration.ZERO : OWN_START, "a listener of the application")
                .until(() -> consumers.values().stream().anyMatch(SmartLifecycle::isRunning))) {
            areOfTest = true;
            consumers.keySet().retainAll(runningInTest);
            consumers.values().forEach(SmartLifecycle::start);
        }
    }
}
