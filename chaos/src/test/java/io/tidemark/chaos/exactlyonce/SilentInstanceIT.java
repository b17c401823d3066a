package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.chaos.Conclusion;
import io.tidemark.chaos.exactlyonce.Application.Life;
import io.tidemark.requests.ClientFault;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.slf4j.LoggerFactory;

/** Tests that the restart of an instance whose output has stopped neither hides a loss nor counts as its survival. */
@Tag("slow")
@Timeout(180)
@Execution(ExecutionMode.CONCURRENT)
class SilentInstanceIT extends Bookshop {
    private static final String TRIAL = "a failed PRODUCE to bills";
    private static final Duration PATIENCE = Duration.ofSeconds(8);

    /** What a loop does when a send has failed. Afterwards it goes on with the next order. */
    private interface OnError {
        void run(Life started, Consumer<String, String> consumer, ConsumerRecord<String, String> order)
                throws Exception;
    }

    @Test
    void pauseAfterAnErrorHidesNoLoss() throws Exception {
        ExactlyOnceVerdict verdict = judge((started, consumer, order) -> pause(started, Duration.ofSeconds(10)));

        assertThat(verdict.kinds()).as(verdict.report()).containsExactly(Finding.Kind.LOST);
        assertThat(verdict.report()).doesNotContain("then restarted");
    }

    @Test
    void outputThatOnlyARestartBringsIsAQuestion() throws Exception {
        test.patience(PATIENCE);

        ExactlyOnceVerdict verdict = failingSend((started, consumer, order) -> pause(started, Duration.ofHours(1)))
                .verdict();

        assertAsksAboutTheRestart(verdict);
    }

    @Test
    void instanceThatKeepsSeekingBackIsAskedAboutWithItsLastError() throws Exception {
        test.patience(PATIENCE);

        ExactlyOnceVerdict verdict = judge((started, consumer, order) -> {
            LoggerFactory.getLogger("billing").warn("Trying again", new IllegalStateException("still fenced"));
            TopicPartition partition = new TopicPartition(order.topic(), order.partition());
            consumer.seek(partition, order.offset());
            consumer.commitSync();
            while (!started.isOver()) {
                if (!started.poll(consumer).isEmpty()) {
                    consumer.seek(partition, order.offset());
                }
            }
            throw new Application.Death();
        });

        assertAsksAboutTheRestart(verdict);
        assertThat(verdict.report()).contains("Its last error was [java.lang.IllegalStateException: still fenced");
    }

    @Test
    void backOffWithinThePatienceIsNotCutShort() throws Exception {
        ExactlyOnceVerdict verdict = judge((started, consumer, order) -> {
            for (long endNanos = System.nanoTime() + 9_000_000_000L; System.nanoTime() < endNanos; ) {
                consumer.seek(new TopicPartition(order.topic(), order.partition()), order.offset());
                started.poll(consumer);
            }
            // The next consumer begins at the committed offset.
            throw new Application.Death();
        });

        assertThat(verdict.assertHolds().report()).doesNotContain("restarted");
    }

    @Test
    void instanceThatHasLeftItsGroupAndKeepsItsConsumerIsAskedAbout() throws Exception {
        test.patience(PATIENCE);

        ExactlyOnceVerdict verdict = judge((started, consumer, order) -> {
            consumer.unsubscribe();
            pause(started, Duration.ofHours(1));
        });

        assertAsksAboutTheRestart(verdict);
    }

    @Test
    @Tag("long")
    void instanceThatSetsAllInputAsideAfterAFaultIsAskedAbout() throws Exception {
        cluster.createTopic("orders.DLT", settings -> {});
        test.to("bills")
                .atLeastOnce()
                .only(ClientFault.FAILED_SEND, ClientFault.LOSE_ANSWER, ClientFault.SLOW_REQUEST)
                .allowing("dead letters in orders.DLT")
                .patience(PATIENCE);

        ExactlyOnceVerdict verdict = test.pipeline(
                        1, instance -> new Application(instance, SilentInstanceIT::setAsideFromTheFirstError))
                .verdict();

        assertAsksAboutTheRestart(verdict);
        assertThat(verdict.questions().getFirst().seen()).contains("set all input aside");
    }

    private static void setAsideFromTheFirstError(Life started) throws Exception {
        var consumer = started.consumer(Map.of("session.timeout.ms", "60000"));
        var producer = started.producer(Map.of());
        boolean hasFailed = false;
        while (!started.isOver()) {
            for (var order : started.poll(consumer)) {
                hasFailed = hasFailed || catchThrowable(() -> send(producer, "bills", order)) != null;
                if (hasFailed) {
                    send(producer, "orders.DLT", order);
                }
            }
            consumer.commitSync();
        }
    }

    @Test
    void instanceThatIsStillStartingIsNotConvicted() throws Exception {
        AtomicInteger starts = new AtomicInteger();
        test.to("bills")
                .atLeastOnce()
                .onlyTrial("a kill after PRODUCE to bills")
                .patience(PATIENCE);

        ExactlyOnceVerdict verdict = test.pipeline(
                        1,
                        instance -> new Application(instance, started -> {
                            pause(started, starts.getAndIncrement() == 0 ? Duration.ZERO : Duration.ofHours(1));
                            copy(started, (same, consumer, order) -> {});
                        }))
                .verdict();

        assertThat(verdict.conclusion()).as(verdict.report()).isEqualTo(Conclusion.SHOWN_NOTHING);
        assertThat(verdict.report()).contains("has not asked for its input");
    }

    /**
     * If a send fails just as offsets are added, kafka-clients 4.4.0 keeps these offsets after the abort. A later transaction
     * without their partition then repeats TxnOffsetCommit for ever, until the application times out and replaces its clients.
     */
    @Test
    void producerThatRetriesForEverHidesNoLoss() throws Exception {
        test.to("bills").onlyTrial("an aborted transaction at PRODUCE to bills");

        ExactlyOnceVerdict verdict = test.pipeline(
                        1, instance -> new Application(instance, SilentInstanceIT::abortWithoutSeeking))
                .verdict();

        // A client without the race loses the record.
        if (verdict.conclusion() != Conclusion.BROKEN) {
            assertThat(verdict.questions())
                    .as(verdict.report())
                    .extracting(OpenQuestion::difference)
                    .containsExactly("a stuck producer after an aborted transaction at PRODUCE to bills");
        }
    }

    private static void abortWithoutSeeking(Life started) throws Exception {
        var consumer = started.consumer(Map.of("session.timeout.ms", "60000"));
        var producer = started.producer(Map.of("transactional.id", "billing", "max.block.ms", "3000"));
        producer.initTransactions();
        Thread loop = Thread.currentThread();
        while (!started.isOver()) {
            for (var order : started.poll(consumer)) {
                var offsets = started.after(List.of(order));
                CompletableFuture<Boolean> hasFailed = new CompletableFuture<>();
                producer.beginTransaction();
                producer.send(started.processed(order), (written, error) -> {
                    hasFailed.complete(error != null);
                    if (error != null) {
                        // The producer notes the error only after this callback, so the offsets come first.
                        WrongPipelines.awaitTrue(() -> loop.getState() == Thread.State.TIMED_WAITING);
                    }
                });
                if (hasFailed.get()) {
                    offsets.put(new TopicPartition("bills", 0), new OffsetAndMetadata(0));
                }
                try {
                    producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
                    producer.commitTransaction();
                } catch (KafkaException e) {
                    producer.abortTransaction();
                }
            }
        }
    }

    private static void assertAsksAboutTheRestart(ExactlyOnceVerdict verdict) {
        assertThat(verdict.conclusion()).as(verdict.report()).isEqualTo(Conclusion.SHOWN_NOTHING);
        assertThat(verdict.questions())
                .extracting(OpenQuestion::difference)
                .containsExactly("a restart after " + TRIAL);
    }

    private ExactlyOnceVerdict judge(OnError onError) throws Exception {
        return failingSend(onError).verdict();
    }

    private ExactlyOnce failingSend(OnError onError) {
        return test.to("bills")
                .atLeastOnce()
                .onlyTrial(TRIAL)
                .pipeline(1, instance -> new Application(instance, started -> copy(started, onError)));
    }

    private static void copy(Life started, OnError onError) throws Exception {
        var consumer = started.consumer(Map.of("session.timeout.ms", "60000"));
        var producer = started.producer(Map.of());
        while (!started.isOver()) {
            for (var order : started.poll(consumer)) {
                if (catchThrowable(() -> send(producer, "bills", order)) != null) {
                    onError.run(started, consumer, order);
                }
            }
            consumer.commitSync();
        }
    }

    /** Ends the application if it is stopped meanwhile. */
    private static void pause(Life started, Duration time) throws InterruptedException {
        for (long leftMs = time.toMillis(); leftMs > 0; leftMs -= 50) {
            if (started.isOver()) {
                throw new Application.Death();
            }
            Thread.sleep(50);
        }
    }
}
