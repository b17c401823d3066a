package io.tidemark.chaos.internal.suite.effects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.ClusterHabits;
import io.tidemark.chaos.internal.suite.report.RunSettings;
import io.tidemark.chaos.internal.suite.report.TestFindings;
import io.tidemark.internal.audit.Finding;
import io.tidemark.internal.audit.origins.Application;
import io.tidemark.internal.clients.calls.Role;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.settings.Habit;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class RedeliveriesIT {
    private static final RunSettings DEFAULTS = new RunSettings(_ -> Optional.empty());

    private final Cluster cluster =
            Cluster.builder().topic("orders").topic("bills").topic("refused").start();
    private final Producer<String, String> producer = cluster.clients().producer(String.class, String.class);
    private final JudgedHabits habits = JudgedHabits.on(cluster, Set.of(Habit.REDELIVERY), DEFAULTS);
    private final List<CompletableFuture<?>> loops = new ArrayList<>();
    private final AtomicInteger bills = new AtomicInteger();
    private volatile boolean isOver;

    @AfterEach
    void stop() {
        try (var _ = cluster) {
            habits.close();
            isOver = true;
            loops.forEach(CompletableFuture::join);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void recordThatIsWrittenAgainIsADuplicateAndTheGroupKeepsItsOffset(String protocol) {
        Consumer<String, String> billing = consumer(protocol);
        onOrder(billing, this::bill, billing::commitSync);

        String duplicate = "A repeated delivery of orders-0 offset 0 (key 7) to group [billing] wrote another record to"
                + " bills.";
        assertThat(judgeAnOrder().all()).singleElement().satisfies(finding -> {
            assertThat(finding.sentence()).isEqualTo(duplicate);
            assertThat(finding.type()).isEqualTo(Finding.Type.REPEATED);
            assertThat(finding.subject()).isEqualTo("The consumer of orders in group [billing]");
            assertThat(finding.cure()).contains("ignore duplicates");
        });
        assertThat(cluster.group("billing").snapshot().committed()).containsEntry("orders-0", 1L);
    }

    @Test
    void answerWithAnotherFieldIsADifferentAnswer() {
        Consumer<String, String> billing = consumer("classic");
        onOrder(billing, () -> answer(bills.get() == 0 ? "used" : "already used"), billing::commitSync);

        TestFindings judgement = judgeAnOrder();

        assertThat(judgement.harms())
                .extracting(Finding::sentence)
                .containsExactly("A repeated delivery of orders-0 offset 0 (key 7) to group [billing] gave a different"
                        + " answer: in its record to bills, value.state is [already used] instead of [used].");
        assertThat(judgement.all())
                .extracting(Finding::type)
                .doesNotContain(Finding.Type.DAMAGE, Finding.Type.REPEATED);
    }

    @Test
    void answerToAnotherTopicIsADifferentAnswer() {
        Consumer<String, String> billing = consumer("classic");
        onOrder(billing, () -> write(bills.get() == 0 ? "bills" : "refused", "7"), billing::commitSync);

        assertThat(judgeAnOrder().harms())
                .extracting(Finding::sentence)
                .singleElement()
                .asString()
                .endsWith("gave a different answer: it wrote to refused, and the first delivery to bills.");
    }

    @Test
    void newIdsAndTimesAreADuplicateAlsoInASecondTest() {
        Consumer<String, String> billing = consumer("classic");
        onOrder(billing, () -> answer("used"), billing::commitSync);
        assertThat(judgeAnOrder().all()).extracting(Finding::type).containsExactly(Finding.Type.REPEATED);

        JudgedHabits next = JudgedHabits.on(cluster, Set.of(Habit.REDELIVERY), DEFAULTS);
        producer.send(new ProducerRecord<>("orders", "8", "tea"));
        cluster.group("billing").awaitCommitted("orders", 0, 2, Duration.ofMinutes(1));

        assertThat(next.end().all()).extracting(Finding::type).containsExactly(Finding.Type.REPEATED);
    }

    @Test
    void answerToAnEarlierRecordIsNotTakenForTheFirstAnswer() {
        producer.send(new ProducerRecord<>("orders", "6", "coffee"));
        producer.send(new ProducerRecord<>("orders", "7", "tea"));
        producer.flush();
        Consumer<String, String> billing = consumer("classic");
        // The first commit fails, so the last record has been delivered before it is first handled.
        loop(() -> {
            try {
                for (var order : billing.poll(Duration.ofMillis(100))) {
                    answer(order.value());
                    billing.commitSync(Map.of(
                            new org.apache.kafka.common.TopicPartition("orders", 0),
                            new OffsetAndMetadata(order.offset() + 1)));
                }
            } catch (CommitFailedException | RebalanceInProgressException e) {
                // The next poll joins the group again.
            }
        });
        cluster.group("billing").awaitCommitted("orders", 0, 2, Duration.ofMinutes(1));

        assertThat(habits.end().all()).extracting(Finding::type).containsExactly(Finding.Type.REPEATED);
    }

    @Test
    void consumerThatCommitsBeforeItsWorkDoesNothingTwice() {
        Consumer<String, String> billing = consumer("classic");
        onOrder(billing, billing::commitSync, this::bill);

        assertFindsNothing(judgeAnOrder(), Habit.REDELIVERY);
        assertThat(bills).hasValue(1);
    }

    @Test
    void backgroundWriterIsNoHarm() {
        Consumer<String, String> billing = consumer("classic");
        onOrder(billing, () -> bills.set(1), billing::commitSync);
        loop(() -> {
            producer.send(new ProducerRecord<>("bills", "tick"));
            Wait.upTo(100, "the next tick").until(() -> isOver);
        });
        new Application() {
            @Override
            public Role roleOf(String clientId) {
                return Role.APPLICATION;
            }
        }.registerWith(cluster);

        TestFindings judgement = judgeAnOrder();

        assertThat(judgement.harms()).isEmpty();
        assertThat(judgement.of(Finding.Type.GAP))
                .extracting(Finding::sentence)
                .singleElement()
                .asString()
                .contains("it also changes without a delivery");
    }

    @Test
    void changeThatDoesNotReturnAfterAPauseIsAQuestion() {
        Consumer<String, String> billing = consumer("classic");
        AtomicInteger left = new AtomicInteger(-1);
        onOrder(
                billing,
                () -> {
                    if (left.get() < 0) {
                        bill();
                    } else if (left.getAndUpdate(count -> Math.max(0, count - 1)) > 0) {
                        write("refused", "7");
                    }
                },
                billing::commitSync);
        producer.send(new ProducerRecord<>("orders", "7", "tea"));
        cluster.group("billing").awaitCommitted("orders", 0, 1, Duration.ofMinutes(1));
        left.set(2);

        TestFindings judgement = habits.end();

        assertThat(judgement.harms())
                .extracting(Finding::sentence)
                .singleElement()
                .asString()
                .startsWith("Open question: ")
                .contains("it wrote to refused", "@WithoutHabits(Habit.REDELIVERY)");
    }

    @Test
    void recordNeverComesAgainAfterATransactionHasCommittedIt() {
        Consumer<String, String> billing = consumer("classic");
        Producer<String, String> writer =
                cluster.clients().producer(String.class, String.class, Map.of("transactional.id", "billing"));
        writer.initTransactions();
        onOrder(billing, () -> {
            writer.beginTransaction();
            writer.send(new ProducerRecord<>("bills", "bill"));
            try {
                writer.sendOffsetsToTransaction(
                        Map.of(new org.apache.kafka.common.TopicPartition("orders", 0), new OffsetAndMetadata(1)),
                        billing.groupMetadata());
                writer.commitTransaction();
                bills.incrementAndGet();
            } catch (CommitFailedException e) {
                writer.abortTransaction();
            }
        });

        assertFindsNothing(judgeAnOrder(), Habit.REDELIVERY);
        assertThat(bills).hasValue(1);
    }

    @Test
    void habitWaitsForARecordAndEffectsInMemoryAreAGap() {
        Consumer<String, String> billing = consumer("classic");
        await("the assignment")
                .pollInSameThread()
                .atMost(Duration.ofMinutes(1))
                .until(() -> billing.poll(Duration.ofMillis(50)).isEmpty()
                        && !billing.assignment().isEmpty());
        billing.assignment().forEach(billing::position);
        billing.commitSync();
        onOrder(billing, bills::incrementAndGet, billing::commitSync);
        producer.send(new ProducerRecord<>("orders", "7", "tea"));
        cluster.group("billing").awaitCommitted("orders", 0, 1, Duration.ofMinutes(1));

        assertThat(habits.end().of(Finding.Type.GAP))
                .extracting(Finding::sentence)
                .singleElement()
                .asString()
                .contains("it wrote no record");
        assertThat(bills).hasValue(2);
    }

    @Test
    void nothingIsComparedWhileAnotherTestUsesTheCluster() {
        Consumer<String, String> billing = consumer("classic");
        onOrder(billing, this::bill, billing::commitSync);

        try (var _ = JudgedHabits.on(cluster, Set.of(), DEFAULTS)) {
            assertThat(judgeAnOrder().of(Finding.Type.GAP))
                    .extracting(Finding::sentence)
                    .singleElement()
                    .asString()
                    .contains("another test");
        }
    }

    @Test
    void markerAfterTheRecordOfAnEarlierTestIsNoDelivery() throws Exception {
        habits.close();
        try (var _ = ClusterHabits.on(cluster, Set.of(Habit.OFFSET_GAPS))) {
            producer.send(new ProducerRecord<>("orders", "7", "tea"));
            producer.flush();
        }
        var orders = new org.apache.kafka.common.TopicPartition("orders", 0);
        Consumer<String, String> billing = consumer("classic");
        cluster.clients()
                .admin()
                .alterConsumerGroupOffsets("billing", Map.of(orders, new OffsetAndMetadata(1)))
                .all()
                .get();
        JudgedHabits next = JudgedHabits.on(cluster, Set.of(Habit.REDELIVERY), DEFAULTS);
        await("the marker")
                .pollInSameThread()
                .atMost(Duration.ofMinutes(1))
                .until(() -> billing.poll(Duration.ofMillis(50)).isEmpty()
                        && !billing.assignment().isEmpty()
                        && billing.position(orders) == 2);
        billing.commitSync();

        assertFindsNothing(next.end());
    }

    @Test
    void earlierRecordsAreAGap() {
        Consumer<String, String> billing = consumer("classic");
        producer.send(new ProducerRecord<>("orders", "6", "coffee"));
        producer.send(new ProducerRecord<>("orders", "7", "tea"));
        onOrder(billing, billing::commitSync, this::bill);
        await("both bills").atMost(Duration.ofMinutes(1)).until(() -> bills.get() == 2);

        assertThat(habits.end().of(Finding.Type.GAP))
                .extracting(Finding::sentence)
                .singleElement()
                .asString()
                .startsWith("Only the last record of orders came again");
    }

    @Test
    void earlierRecordsOfASavedFolderAreAGap(@TempDir Path folder) {
        producer.send(new ProducerRecord<>("orders", "6", "coffee"));
        producer.send(new ProducerRecord<>("orders", "7", "tea"));
        producer.flush();
        habits.close();
        cluster.saveTo(folder);
        try (Cluster saved = Cluster.builder().from(folder).start()) {
            When start = ClusterAccount.now(saved);
            Consumer<String, String> billing = saved.clients().consumer(String.class, String.class);
            billing.subscribe(List.of("orders"));
            await("the orders")
                    .pollInSameThread()
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> !billing.poll(Duration.ofMillis(50)).isEmpty());
            Account account = ClusterAccount.of(saved);

            assertThat(Gaps.earlierRecords(account, start, account.deliveries().get(0), 1))
                    .isPresent();
            assertThat(Gaps.earlierRecords(account, start, account.deliveries().get(0), 0))
                    .isEmpty();
        }
    }

    @Test
    void consumerWithOffsetsOfItsOwnIsAGap() {
        Consumer<String, String> ledger = cluster.clients()
                .consumer(
                        String.class,
                        String.class,
                        Map.of("client.id", "tidemark-demo", "enable.auto.commit", "false"));
        ledger.assign(List.of(new org.apache.kafka.common.TopicPartition("orders", 0)));
        onOrder(ledger, this::bill);

        assertThat(judgeAnOrder().of(Finding.Type.GAP))
                .extracting(Finding::sentence)
                .singleElement()
                .asString()
                .contains("it commits no offsets to Kafka");
    }

    @Test
    void shareGroupIsAGapThatCountsItsRepeatedRecords() {
        Map<String, Object> config = Map.of(
                "bootstrap.servers",
                cluster.bootstrapServers(),
                "group.id",
                "workers",
                "share.acknowledgement.mode",
                "explicit");
        try (var worker = new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(List.of("orders"));
            await("the member")
                    .pollInSameThread()
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> worker.poll(Duration.ofMillis(50)).isEmpty()
                            && !ClusterAccount.of(cluster).milestones().isEmpty());
            await("the start offset")
                    .pollInSameThread()
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> worker.poll(Duration.ofMillis(50)).isEmpty()
                            && ClusterAccount.sharePartitions(
                                            cluster, cluster.group("workers").snapshot())
                                    .stream()
                                    .anyMatch(state -> state.startOffset() == 0));
            producer.send(new ProducerRecord<>("orders", "7", "tea"));
            for (AcknowledgeType type : List.of(AcknowledgeType.RELEASE, AcknowledgeType.ACCEPT)) {
                worker.acknowledge(worker.poll(Duration.ofMinutes(1)).iterator().next(), type);
                worker.commitSync();
            }

            assertThat(habits.end().of(Finding.Type.GAP))
                    .extracting(Finding::sentence)
                    .containsExactly(
                            "The effects of a repeated delivery to share group [workers] were not compared, although it has got 1 record more than once.");
        }
    }

    private static void assertFindsNothing(TestFindings findings, Habit... met) {
        assertThat(findings.all()).isEmpty();
        assertThat(findings.met()).containsExactlyInAnyOrder(met);
    }

    private TestFindings judgeAnOrder() {
        producer.send(new ProducerRecord<>("orders", "7", "tea"));
        await("the first bill").atMost(Duration.ofMinutes(1)).until(() -> bills.get() > 0);
        return habits.end();
    }

    private void bill() {
        write("bills", "bill");
    }

    /** The record is longer than what the account keeps of it. */
    private void answer(String state) {
        write("bills", """
                {"id": "%s", "made": "%s", "note": "%s", "state": "%s"}""".formatted(UUID.randomUUID(), Instant.now(), "x".repeat(20_000), state));
    }

    private void write(String topic, String value) {
        producer.send(new ProducerRecord<>(topic, value));
        producer.flush();
        bills.incrementAndGet();
    }

    private Consumer<String, String> consumer(String protocol) {
        Map<String, String> config = new HashMap<>(Map.of(
                "group.id",
                "billing",
                "enable.auto.commit",
                "false",
                "group.protocol",
                protocol,
                "fetch.max.wait.ms",
                "100"));
        if (protocol.equals("classic")) {
            config.put("heartbeat.interval.ms", "100");
        }
        Consumer<String, String> consumer = cluster.clients().consumer(String.class, String.class, config);
        consumer.subscribe(List.of("orders"));
        return consumer;
    }

    private void onOrder(Consumer<String, String> consumer, Runnable... steps) {
        loop(() -> {
            try {
                consumer.poll(Duration.ofMillis(100))
                        .forEach(order -> Stream.of(steps).forEach(Runnable::run));
            } catch (CommitFailedException | RebalanceInProgressException e) {
                // The next poll joins the group again.
            }
        });
    }

    private void loop(Runnable step) {
        loops.add(CompletableFuture.runAsync(
                () -> {
                    while (!isOver) {
                        step.run();
                    }
                },
                task -> new Thread(task).start()));
    }
}
