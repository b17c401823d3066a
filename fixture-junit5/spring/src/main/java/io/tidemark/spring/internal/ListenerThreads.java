package io.tidemark.spring.internal;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.kafka.event.ConsumerStartingEvent;
import org.springframework.kafka.event.ConsumerStoppedEvent;
import org.springframework.kafka.event.ConsumerStoppingEvent;
import org.springframework.kafka.event.KafkaEvent;
import org.springframework.kafka.listener.MessageListenerContainer;

/** Ends the work of the Kafka listeners in a killed context. Loaded only with Spring for Apache Kafka. Thread-safe. */
public final class ListenerThreads implements ApplicationListener<KafkaEvent> {
    private static final long LOOK_MS = 20;

    private final Map<MessageListenerContainer, Listener> running = new ConcurrentHashMap<>();

    private volatile boolean isKilled;

    private record Listener(Thread thread, MessageListenerContainer parent, CountDownLatch stopped) {}

    /** Returns what a kill runs before it closes the context. */
    public static Runnable watch(ConfigurableApplicationContext context, long patienceMs) {
        ListenerThreads threads = new ListenerThreads();
        context.addApplicationListener(threads);
        context.addApplicationListener(event -> {
            if (event instanceof ContextClosedEvent closed
                    && closed.getApplicationContext().equals(context)) {
                threads.onClosing(context);
            }
        });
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

    /** A listener may close its context when it fails or stops. Spring would wait 30 seconds for that listener to end. */
    private void onClosing(ConfigurableApplicationContext context) {
        Map<MessageListenerContainer, Listener> listeners = Map.copyOf(running);
        if (listeners.isEmpty()) {
            return;
        }
        Thread closer = Thread.currentThread();
        Thread watch = new Thread(
                null,
                () -> {
                    while (context.isActive() && closesContext(closer)) {
                        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LOOK_MS));
                        listeners.forEach((container, listener) -> {
                            if (closesContext(listener.thread())
                                    && ByName.field(container, "listenerConsumerFuture") instanceof Future<?> end) {
                                end.cancel(false);
                            }
                        });
                    }
                },
                "tidemark-closing-context",
                0,
                false);
        watch.setDaemon(true);
        watch.start();
    }

    private static boolean closesContext(Thread thread) {
        return Stream.of(thread.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals(AbstractApplicationContext.class.getName())
                        && frame.getMethodName().equals("close"));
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
