package io.tidemark.gallery.reported;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Queue;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.axonframework.extensions.kafka.eventhandling.producer.ConfirmationMode;
import org.axonframework.extensions.kafka.eventhandling.producer.DefaultProducerFactory;
import org.slf4j.LoggerFactory;

/** Publishes each event of a table in a transaction, with a producer from Axon's pool, and then removes it. */
final class EventRelay implements AutoCloseable {
    private final DefaultProducerFactory<String, String> pool;
    private final Thread thread;
    private volatile boolean isClosed;

    EventRelay(String servers, int instance, Queue<String> table) {
        pool = DefaultProducerFactory.<String, String>builder()
                .configuration(Clients.producer(servers))
                .closeTimeout(1, ChronoUnit.SECONDS)
                .confirmationMode(ConfirmationMode.TRANSACTIONAL)
                .transactionalIdPrefix("relay-" + instance + "-")
                .build();
        thread = Thread.ofPlatform().daemon().start(() -> relay(table));
    }

    private void relay(Queue<String> table) {
        while (!isClosed) {
            String event = table.peek();
            if (event == null) {
                LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
                continue;
            }
            try {
                publish(event);
                table.remove(event);
            } catch (RuntimeException e) {
                LoggerFactory.getLogger(EventRelay.class).warn("Cannot publish {}: {}", event, e.toString());
                LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
            }
        }
    }

    private void publish(String event) {
        try (Producer<String, String> producer = pool.createProducer()) {
            producer.beginTransaction();
            try {
                producer.send(new ProducerRecord<>(Clients.OUTPUT, event, event));
                producer.commitTransaction();
            } catch (RuntimeException e) {
                producer.abortTransaction();
                throw e;
            }
        }
    }

    @Override
    public void close() throws InterruptedException {
        isClosed = true;
        thread.interrupt();
        thread.join(Duration.ofSeconds(5));
        pool.shutDown();
    }
}
