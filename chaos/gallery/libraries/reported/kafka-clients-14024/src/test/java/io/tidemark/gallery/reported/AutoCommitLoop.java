package io.tidemark.gallery.reported;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/** A cooperative consumer that finishes all records before its next poll, and leaves the commits to the client. */
final class AutoCommitLoop implements AutoCloseable {
    private final Thread thread;
    private volatile boolean isClosed;

    AutoCommitLoop(String servers, Forwarder work) {
        Map<String, Object> config = Clients.cooperativeConsumer(servers);
        config.put("enable.auto.commit", "true");
        config.put("auto.commit.interval.ms", "500");
        thread = Thread.ofPlatform().start(() -> {
            try (var consumer = new KafkaConsumer<String, String>(config)) {
                consumer.subscribe(List.of(Clients.INPUT));
                while (!isClosed) {
                    process(consumer, consumer.poll(Duration.ofMillis(100)), work);
                }
            }
        });
    }

    /** After a failure it seeks back, because closing the consumer commits the position. */
    private void process(
            KafkaConsumer<String, String> consumer, ConsumerRecords<String, String> records, Forwarder work) {
        try {
            records.forEach(record -> work.forwardUntilDone(record, () -> isClosed));
        } catch (RuntimeException e) {
            records.partitions()
                    .forEach(partition -> consumer.seek(
                            partition, records.records(partition).getFirst().offset()));
            throw e;
        }
    }

    @Override
    public void close() throws InterruptedException {
        isClosed = true;
        thread.join();
    }
}
