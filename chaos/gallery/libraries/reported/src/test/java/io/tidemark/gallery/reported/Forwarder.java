package io.tidemark.gallery.reported;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** The work of a consumer: a correct write of each record to the output topic. Thread-safe. */
final class Forwarder implements AutoCloseable {
    private static final Duration BACK_OFF = Duration.ofMillis(200);

    private final KafkaProducer<String, String> producer;
    private volatile boolean isClosed;

    Forwarder(String servers) {
        producer = new KafkaProducer<>(Clients.producer(servers));
    }

    /** Returns when the brokers have the record, and throws if they may not have it. */
    void forward(ConsumerRecord<String, String> record) {
        try {
            producer.send(new ProducerRecord<>(Clients.OUTPUT, record.key(), record.value()))
                    .get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("Cannot forward " + record.value(), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while forwarding " + record.value(), e);
        }
    }

    /** Tries again after each failure. Throws only if this is closed or the thread is interrupted. */
    void forwardUntilDone(ConsumerRecord<String, String> record) {
        forwardUntilDone(record, () -> false);
    }

    /** Also throws after a failure while the application is stopping, for one that waits for its work before it closes this. */
    void forwardUntilDone(ConsumerRecord<String, String> record, BooleanSupplier isStopping) {
        while (true) {
            try {
                forward(record);
                return;
            } catch (RuntimeException e) {
                LockSupport.parkNanos(BACK_OFF.toNanos());
                if (isClosed
                        || isStopping.getAsBoolean()
                        || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
            }
        }
    }

    @Override
    public void close() {
        isClosed = true;
        producer.close(Duration.ofSeconds(5));
    }
}
