package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.Application.Life;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
@Timeout(300)
class NewMemberIT {
    private static final int BROKERS = 2;
    private static final int INSTANCES = 2;

    private final AtomicBoolean hasLeft = new AtomicBoolean();
    private final AtomicInteger checks = new AtomicInteger();
    /** The writes of the latest order that have no answer yet. */
    private volatile AtomicInteger unanswered = new AtomicInteger();

    @Test
    void writesToAllBrokersAreHeldWhileAMemberJoins() throws Exception {
        try (Cluster cluster = Cluster.builder()
                .brokers(BROKERS)
                .config("group.min.session.timeout.ms", "500")
                .topic("orders", topic -> topic.partitions(INSTANCES))
                .topic("bills", topic -> topic.partitions(BROKERS).replicationFactor(1))
                .start()) {
            assertThat(cluster.partition("bills", 0).leader())
                    .isNotEqualTo(cluster.partition("bills", 1).leader());

            ExactlyOnceVerdict verdict = ExactlyOnce.on(cluster)
                    .from("orders")
                    .to("bills")
                    .group("billing")
                    .atLeastOnce()
                    .onlyTrial("a new member during PRODUCE to bills")
                    .pipeline(
                            INSTANCES,
                            instance -> checkedAtItsReturn(new Application(instance, this::writeToEachBroker)))
                    .verdict();

            assertThat(verdict.assertHolds().report()).contains("leave and join");
            // A trial that the test names is injected three times.
            assertThat(checks).hasValue(3);
        }
    }

    /** An instance that is stopped and started again is the member that joins. The fault lasts until it has started. */
    private Pipeline checkedAtItsReturn(Application application) {
        return new Pipeline() {
            @Override
            public void start() {
                if (hasLeft.getAndSet(false)) {
                    await().during(Duration.ofSeconds(1)).until(() -> unanswered.get() == BROKERS);
                    checks.incrementAndGet();
                }
                application.start();
            }

            @Override
            public void stop() {
                hasLeft.set(true);
                application.stop();
            }

            @Override
            public void kill() {
                application.kill();
            }
        };
    }

    private void writeToEachBroker(Life started) {
        Consumer<String, String> consumer = started.consumer(Map.of());
        Producer<String, String> producer = started.producer(Map.of("request.timeout.ms", "30000"));
        while (!started.isOver()) {
            for (ConsumerRecord<String, String> order : started.poll(consumer)) {
                AtomicInteger writes = new AtomicInteger(BROKERS);
                unanswered = writes;
                for (int partition = 0; partition < BROKERS; partition++) {
                    producer.send(
                            new ProducerRecord<>("bills", partition, order.key(), order.value()),
                            (metadata, error) -> writes.decrementAndGet());
                }
                producer.flush();
            }
            consumer.commitSync();
        }
    }
}
