package io.tidemark.spring;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.kafka.event.ConsumerStartingEvent;
import org.springframework.kafka.event.ConsumerStoppedEvent;
import org.springframework.kafka.event.ConsumerStoppingEvent;
import org.springframework.kafka.event.KafkaEvent;
import org.springframework.kafka.listener.MessageListenerContainer;

/** Ends the work of the Kafka listeners in a killed context. Loaded only with Spring for Apache Kafka. Thread-safe. */
final class ListenerThreads implements ApplicationListener<KafkaEvent> {
    private final Map<MessageListenerContainer, Listener> running = new ConcurrentHashMap<>();

    private volatile boolean isKilled;

    private record Listener(Thread thread, MessageListenerContainer parent, CountDownLatch stopped) {}

    /** Returns what a kill runs before it closes the context. */
    static Runnable watch(ConfigurableApplicationContext context, long patienceMs) {
        ListenerThreads threads = new ListenerThreads();
        context.addApplicationListener(threads);
        return () -> threads.end(patienceMs);
    }

    /** A container publishes these events in the thread of its consumer. */
    @Override
    public void onApplicationEvent(KafkaEvent event) {
        if (event.getSource() instanceof MessageListenerContainer container) {
            if (event instanceof ConsumerStartingEvent) {
                running.put(
                        container,
                        new Listener(
                                Thread.currentThread(),
                                event.getContainer(MessageListenerContainer.class),
                                new CountDownLatch(1)));
            } else if (event instanceof ConsumerStoppingEvent && isKilled) {
                // With the interrupt of the kill, it would neither close its consumer nor end the thread that monitors
                // it.
                Thread.interrupted();
            } else if (event instanceof ConsumerStoppedEvent) {
                Optional.ofNullable(running.remove(container))
                        .ifPresent(listener -> listener.stopped().countDown());
            }
        }
    }

    @Override
    public boolean supportsAsyncExecution() {
        return false;
    }

    private void end(long patienceMs) {
        isKilled = true;
        running.forEach((container, listener) -> {
            // Each further record of the poll would wait for a service that is cut off.
            container.getContainerProperties().setStopImmediate(true);
            // A parent that is stopped while its child is already stopping waits for its whole timeout.
            listener.parent().stop(() -> {});
            // At first only a thread that waits: an interrupt during I/O closes the file of an embedded database.
            if (listener.thread().getState() == Thread.State.TIMED_WAITING) {
                listener.thread().interrupt();
            }
        });
        try {
            for (Listener listener : running.values()) {
                if (!listener.stopped().await(patienceMs, TimeUnit.MILLISECONDS)) {
                    listener.thread().interrupt();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
