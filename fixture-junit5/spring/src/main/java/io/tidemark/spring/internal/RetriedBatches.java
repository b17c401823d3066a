package io.tidemark.spring.internal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.listener.RetryListener;

/**
 * Hears the exceptions of a batch listener. While Spring retries a whole batch, it neither logs nor keeps the exception, and tells
 * only the retry listeners. The application's own retry listeners stay. Thread-safe.
 */
final class RetriedBatches implements RetryListener {
    private final Map<Thread, Batch> lastByThread = Collections.synchronizedMap(new WeakHashMap<>());

    /** A batch that has failed, with the place of its first record. */
    record Batch(String partition, long offset, int count, Throwable thrown) {}

    /** Call it in the consumer's thread before its first poll. No thread that shares the handler then reads the list while it changes. */
    @SuppressWarnings("unchecked")
    static void listenTo(Object container) {
        if (Thread.currentThread().equals(ByName.fieldAt(container, "listenerConsumer", "consumerThread"))
                && ofHandler(container, "retryListeners") instanceof ArrayList<?> listeners) {
            synchronized (RetriedBatches.class) {
                if (listeners.stream().noneMatch(RetriedBatches.class::isInstance)) {
                    ((List<Object>) listeners).add(new RetriedBatches());
                }
            }
        }
    }

    /** Returns the batch that a container is retrying now. */
    static Optional<Batch> of(Object container) {
        if (ByName.fieldAt(container, "listenerConsumer", "consumerThread") instanceof Thread thread
                && ofHandler(container, "retrying") instanceof Map<?, ?> retrying
                && retrying.containsKey(thread)
                && ofHandler(container, "retryListeners") instanceof List<?> listeners) {
            return listeners.stream()
                    .filter(RetriedBatches.class::isInstance)
                    .findFirst()
                    .map(own -> ((RetriedBatches) own).lastByThread.get(thread));
        }
        return Optional.empty();
    }

    private static @Nullable Object ofHandler(Object container, String field) {
        return ByName.fieldAt(container, "listenerConsumer", "commonErrorHandler", "fallbackBatchHandler", field);
    }

    @Override
    public void failedDelivery(ConsumerRecords<?, ?> records, Exception thrown, int attempt) {
        if (!records.isEmpty()) {
            ConsumerRecord<?, ?> first = records.iterator().next();
            lastByThread.put(
                    Thread.currentThread(),
                    new Batch(first.topic() + "-" + first.partition(), first.offset(), records.count(), thrown));
        }
    }

    @Override
    public void failedDelivery(ConsumerRecord<?, ?> record, @Nullable Exception thrown, int attempt) {
        // The handler itself keeps the exception of a single record.
    }
}
