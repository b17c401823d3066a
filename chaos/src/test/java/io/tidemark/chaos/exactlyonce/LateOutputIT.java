package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.Conclusion;
import io.tidemark.chaos.exactlyonce.Application.Trap;
import io.tidemark.chaos.internal.time.SystemTime;
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests that no guess ends the run of a correct application whose output comes late. */
@Tag("slow")
@Timeout(240)
@Execution(ExecutionMode.CONCURRENT)
class LateOutputIT extends Bookshop {
    private static final String TRIAL = "a failed PRODUCE to bills";

    /** It outlives a kill, as a file does. */
    private final Queue<ConsumerRecord<String, String>> spool = new ConcurrentLinkedQueue<>();

    private final AtomicReference<Long> pausedNanos = new AtomicReference<>();

    @Test
    void firstOutputMayFollowACommitAndAnError() throws Exception {
        Trap first = new Trap();
        test.to("bills");

        assertHoldsWithAPauseOf(8, producer -> {
            pauseOnce();
            if (first.isFirst()) {
                Logger.getLogger("relay").log(Level.WARNING, "Not ready", new IllegalStateException("cold cache"));
            }
        });
    }

    @Test
    @Tag("long")
    void firstEffectMayComeLate() throws Exception {
        assertHoldsWithAPauseOf(20, producer -> pauseOnce());
    }

    @Test
    @Tag("long")
    void statusEventsMayComeFirst() throws Exception {
        test.to("bills");

        assertHoldsWithAPauseOf(4, this::announce);
    }

    @Test
    void statusEventsThatTheTestCannotReadMayComeFirst() throws Exception {
        test.to("bills").numbered(Long::parseLong);

        assertHoldsWithAPauseOf(4, this::announce);
    }

    @Test
    void failedSendMayWaitInAFile() throws Exception {
        test.to("bills");

        assertHoldsWithAPauseOf(15, producer -> {});
    }

    @Test
    void rowsMayBePendingFirst() throws Exception {
        test.toSink(() -> ledger().stream()
                        .map(id -> isPaused(4) ? "pending" : id)
                        .toList())
                .onlyTrial("a kill before OFFSET_COMMIT");

        verdict((order, database, producer) -> {
                    pauseOnce();
                    run(database, BOOK, order.value());
                })
                .assertHolds();
    }

    @Test
    void deadLettersMayComeFirst() throws Exception {
        cluster.createTopic("orders.DLT", settings -> {});
        test.to("bills").atLeastOnce().onlyTrial(TRIAL).allowing("inputs that end in orders.DLT");

        verdict((order, database, producer) ->
                        send(producer, Long.parseLong(order.value()) < 30 ? "orders.DLT" : "bills", order))
                .assertHolds();
    }

    private interface OnOrder {
        void run(Producer<String, String> producer) throws Exception;
    }

    private void announce(Producer<String, String> producer) throws Exception {
        pauseOnce();
        producer.send(new ProducerRecord<>("bills", "received")).get();
    }

    private void pauseOnce() {
        pausedNanos.compareAndSet(null, System.nanoTime());
    }

    private boolean isPaused(int seconds) {
        return pausedNanos.get() != null && !SystemTime.hasPassed(Duration.ofSeconds(seconds), pausedNanos.get());
    }

    /** Judges an application that commits an order when it is in the spool, and whose relay pauses once. */
    private void assertHoldsWithAPauseOf(int seconds, OnOrder onOrder) throws Exception {
        test.atLeastOnce()
                .onlyTrial(TRIAL)
                .pipeline(
                        1,
                        instance -> new Application(instance, started -> {
                                    var consumer = started.consumer(Map.of("session.timeout.ms", "60000"));
                                    var producer = started.producer(Map.of());
                                    while (!started.isOver()) {
                                        var orders = started.poll(consumer);
                                        for (var order : orders) {
                                            onOrder.run(producer);
                                            spool.add(order);
                                        }
                                        if (!orders.isEmpty()) {
                                            consumer.commitSync();
                                        }
                                        try {
                                            while (!spool.isEmpty() && !isPaused(seconds)) {
                                                send(producer, "bills", spool.element());
                                                spool.remove();
                                            }
                                        } catch (ExecutionException e) {
                                            pauseOnce();
                                        }
                                    }
                                })
                                .politely());

        ExactlyOnceVerdict verdict = test.verdict();

        assertThat(verdict.conclusion()).as(verdict.report()).isEqualTo(Conclusion.HOLDS);
        assertThat(pausedNanos.get()).isNotNull();
    }
}
