package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.chaos.Conclusion;
import io.tidemark.chaos.exactlyonce.Application.Life;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.requests.ClientFault;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/** Tests verdicts on a relay that goes on polling while its sends are under way, and on mistakes in its rebalance listener. */
@Tag("slow")
@Timeout(400)
class RebalanceSequencesIT {
    private enum Group {
        EAGER,
        COOPERATIVE,
        CONSUMER_PROTOCOL,
        STATIC
    }

    private enum Mistake {
        NONE,
        /** It pauses only once for each poll, and ignores what it polls while it retries. */
        POLLS_WHILE_RETRYING,
        /** It forgets that it has paused when its unfinished records are all revoked. */
        STAYS_PAUSED,
        /** It skips the input of a partition that has gone and come back during one send. */
        SKIPS_A_RETURNED_PARTITION,
        /** It ends if a partition with unfinished records is revoked. */
        ENDS_AT_REVOCATION
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource
    void aCorrectRelaySurvivesEachSequence(Group group) throws Exception {
        ExactlyOnceVerdict verdict =
                verdict(group, Mistake.NONE, test -> test.only(ClientFault.REBALANCE, ClientFault.FAILED_SEND));

        // An eviction may end a consumer of the newer protocol, so that it misses the later events of one sequence.
        assertThat(verdict.assertHolds().result().trials())
                .filteredOn(trial -> trial.story().contains(" met "))
                .as("%s", verdict)
                .hasSizeGreaterThanOrEqualTo(group == Group.CONSUMER_PROTOCOL ? 9 : 11)
                .allMatch(TrialResult::wasInjected);
    }

    @Test
    void findsRecordsThatArePolledDuringARetry() throws Exception {
        String trial = "an idle rebalance during a failing PRODUCE to bills";

        assertThat(verdict(Group.EAGER, Mistake.POLLS_WHILE_RETRYING, test -> test.onlyTrial(trial))
                        .kinds())
                .containsAnyOf(Finding.Kind.LOST, Finding.Kind.UNPROCESSED);
    }

    @Tag("long")
    @Test
    void findsAKeptPartitionThatStaysPaused() throws Exception {
        String first = "a join with records of the first partition during PRODUCE to bills";
        String last = "a join with records of the last partition during PRODUCE to bills";

        ExactlyOnceVerdict verdict = verdict(
                Group.COOPERATIVE,
                Mistake.STAYS_PAUSED,
                test -> test.only(ClientFault.REBALANCE).trialsBetween(first, last));

        assertThat(verdict.questions())
                .as("%s", verdict)
                .extracting(OpenQuestion::difference)
                .containsExactly("a restart after a rebalance in the middle of the work");
    }

    @Tag("long")
    @Test
    void tellsAFindingByTheShortestSequence() throws Exception {
        ExactlyOnceVerdict verdict = verdict(
                Group.COOPERATIVE, Mistake.SKIPS_A_RETURNED_PARTITION, test -> test.only(ClientFault.REBALANCE));

        assertThat(verdict.report())
                .contains("appeared after: instance 0 met a join, then a leave during send to bills")
                .doesNotContain("appeared after: instance 0 met a join, then a leave, then");
    }

    @Test
    void asksAboutAnEndThatEachDeploymentCauses() throws Exception {
        ExactlyOnceVerdict verdict = verdict(
                Group.EAGER, Mistake.ENDS_AT_REVOCATION, test -> test.onlyTrial("a join during PRODUCE to bills"));

        assertThat(verdict.conclusion()).as("%s", verdict).isEqualTo(Conclusion.SHOWN_NOTHING);
        assertThat(verdict.questions())
                .extracting(OpenQuestion::difference)
                .containsExactly("an end of the application at a rebalance");
        assertThat(verdict.report()).contains("unfinished");
    }

    @Test
    void acceptsAnEndAfterAnEviction() throws Exception {
        ExactlyOnceVerdict verdict = verdict(
                Group.EAGER, Mistake.ENDS_AT_REVOCATION, test -> test.onlyTrial("an eviction during PRODUCE to bills"));

        assertThat(verdict.assertHolds().report()).contains("has ended");
    }

    @Tag("long")
    @Test
    void findsATransactionThatCommitsWithTheEpochOfALaterJoin() throws Exception {
        try (Cluster cluster = Cluster.builder()
                .topic("orders", topic -> topic.partitions(2))
                .topic("bills", topic -> topic.partitions(2))
                .start()) {
            ExactlyOnceVerdict verdict = ExactlyOnce.on(cluster)
                    .from("orders")
                    .to("bills")
                    .group("billing")
                    .onlyTrial("a join, then an eviction during PRODUCE to bills")
                    .pipeline(2, instance -> new Application(instance, RebalanceSequencesIT::readMetadataLate))
                    .verdict();

            assertThat(verdict.kinds()).as("%s", verdict).containsExactly(Finding.Kind.DUPLICATED);
            assertThat(verdict.report()).contains("read consumer.groupMetadata() right after poll()");
        }
    }

    private static void readMetadataLate(Life started) {
        Producer<String, String> producer = started.transactional();
        Consumer<String, String> consumer = started.onConsumerProtocol().consumer(Map.of());
        while (!started.isOver()) {
            ConsumerRecords<String, String> records = started.poll(consumer);
            if (!records.isEmpty()) {
                producer.beginTransaction();
                WrongPipelines.sendAll(started, producer, records);
                producer.sendOffsetsToTransaction(started.after(records), consumer.groupMetadata());
                producer.commitTransaction();
            }
        }
    }

    private static ExactlyOnceVerdict verdict(Group group, Mistake mistake, UnaryOperator<ExactlyOnce> choice)
            throws Exception {
        try (Cluster cluster = Cluster.builder()
                .config("group.min.session.timeout.ms", "500")
                .topic("orders", topic -> topic.partitions(2))
                .topic("bills", topic -> topic.partitions(1))
                .start()) {
            ExactlyOnce test = ExactlyOnce.on(cluster)
                    .from("orders")
                    .to("bills")
                    .group("billing")
                    .atLeastOnce()
                    .inAnyOrder()
                    .patience(Duration.ofSeconds(mistake == Mistake.NONE ? 60 : 7));
            AtomicInteger starts = new AtomicInteger();
            // The first input must not meet the rebalances of the start, which would show the mistakes too.
            Runnable onStarted = () -> {
                if (starts.incrementAndGet() == 2) {
                    await("two members with a partition each")
                            .atMost(Duration.ofMinutes(1))
                            .until(() -> cluster.group("billing").snapshotIfPresent().stream()
                                            .flatMap(state -> state.members().stream())
                                            .filter(member -> member.assigned().size() == 1)
                                            .count()
                                    == 2);
                }
            };
            return choice.apply(test)
                    .pipeline(2, instance -> new Ending(instance, group, mistake, onStarted))
                    .verdict();
        }
    }

    /** Runs a relay, and says when it has ended on purpose. */
    private static final class Ending implements Pipeline {
        private final Application application;
        private final Runnable onStarted;
        private volatile boolean hasEnded;

        Ending(Instance instance, Group group, Mistake mistake, Runnable onStarted) {
            this.onStarted = onStarted;
            application = new Application(instance, started -> {
                if (hasEnded) {
                    Thread.currentThread().join();
                }
                new Relay(started, group, mistake, () -> hasEnded = true).run();
            });
        }

        @Override
        public void start() {
            application.start();
            onStarted.run();
        }

        @Override
        public void stop() {
            if (hasEnded) {
                kill();
            }
            application.stop();
        }

        @Override
        public void kill() {
            application.kill();
        }

        @Override
        public boolean hasEnded() {
            return hasEnded;
        }
    }

    /** Sends one record at a time, and polls without fetching until all records of a poll are sent. */
    private static final class Relay implements ConsumerRebalanceListener {
        private final Life started;
        private final Mistake mistake;
        private final Runnable onEnd;
        private final Consumer<String, String> consumer;
        private final Producer<String, String> producer;
        private final Deque<ConsumerRecord<String, String>> unfinished = new ArrayDeque<>();
        private final List<ConsumerRecord<String, String>> finished = new ArrayList<>();
        private ConsumerRecord<String, String> sending;
        private Future<?> sent;
        private int sends;
        private int sendsAtRevocation;
        private boolean isPaused;

        Relay(Life started, Group group, Mistake mistake, Runnable onEnd) {
            this.started = started;
            this.mistake = mistake;
            this.onEnd = onEnd;
            Map<String, Object> config = new HashMap<>(Map.of("session.timeout.ms", "30000"));
            switch (group) {
                case COOPERATIVE ->
                    config.put("partition.assignment.strategy", CooperativeStickyAssignor.class.getName());
                case CONSUMER_PROTOCOL -> started.onConsumerProtocol();
                case STATIC ->
                    config.put(
                            "group.instance.id", "relay-" + started.instance().number());
                case EAGER -> {}
            }
            consumer = started.consumer(config);
            consumer.subscribe(List.of("orders"), this);
            producer = started.producer(Map.of());
        }

        void run() throws InterruptedException {
            while (!started.isOver()) {
                ConsumerRecords<String, String> polled = consumer.poll(Duration.ofMillis(isPaused ? 5 : 50));
                if (!isPaused || mistake != Mistake.POLLS_WHILE_RETRYING) {
                    polled.forEach(unfinished::add);
                }
                if (!isPaused && !unfinished.isEmpty()) {
                    consumer.pause(consumer.assignment());
                    isPaused = true;
                }
                sendNext();
                if (isPaused && unfinished.isEmpty()) {
                    consumer.commitAsync(started.after(finished), null);
                    finished.clear();
                    consumer.resume(consumer.assignment());
                    isPaused = false;
                }
            }
        }

        private void sendNext() throws InterruptedException {
            if (sent != null && sent.isDone()) {
                try {
                    sent.get();
                    if (unfinished.remove(sending)) {
                        finished.add(sending);
                    }
                } catch (ExecutionException e) {
                    // The record stays the first, and is sent again.
                }
                sent = null;
            }
            if (sent == null && !unfinished.isEmpty()) {
                sending = unfinished.getFirst();
                sends++;
                sent = producer.send(started.processed(sending));
            }
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            if (mistake == Mistake.POLLS_WHILE_RETRYING) {
                return;
            }
            sendsAtRevocation = consumer.assignment().size() > partitions.size() ? sends : 0;
            Predicate<ConsumerRecord<String, String>> isRevoked =
                    record -> partitions.contains(new TopicPartition(record.topic(), record.partition()));
            finished.removeIf(isRevoked);
            boolean hadWork = unfinished.removeIf(isRevoked);
            if (hadWork && mistake == Mistake.ENDS_AT_REVOCATION) {
                onEnd.run();
                IllegalStateException fatal = new IllegalStateException("A partition has unfinished records");
                LoggerFactory.getLogger(Relay.class).error("The relay ends", fatal);
                throw fatal;
            }
            isPaused &= !(mistake == Mistake.STAYS_PAUSED && unfinished.isEmpty());
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            if (isPaused && mistake != Mistake.POLLS_WHILE_RETRYING) {
                consumer.pause(partitions);
            }
            if (mistake == Mistake.SKIPS_A_RETURNED_PARTITION
                    && sent != null
                    && sends == sendsAtRevocation
                    && !partitions.isEmpty()) {
                consumer.seekToEnd(partitions);
            }
        }
    }
}
