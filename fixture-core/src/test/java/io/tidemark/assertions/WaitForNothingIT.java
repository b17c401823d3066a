package io.tidemark.assertions;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.OpenTransaction;
import io.tidemark.RunningTests;
import io.tidemark.TopicHandle;
import io.tidemark.settings.BackendType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** After {@code eventually()}, a claim that an empty topic would pass is refused unless there is something to wait for. */
@Timeout(120)
class WaitForNothingIT {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final Duration SHORT = Duration.ofMillis(50);

    private static final List<Consumer<TopicAssert>> CLAIMS_OF_ABSENCE = List.of(
            topic -> topic.withHeader("type", "other").hasNoRecords(),
            topic -> topic.withHeader("type", "other").hasValues(),
            topic -> topic.withHeader("type", "other").hasValuesByKey(Map.of()),
            topic -> topic.withHeader("type", "other").jsonValues().containsExactlyInAnyOrder(),
            topic -> topic.hasValuesOfKey("other"),
            topic -> topic.doesNotContainValues("2"),
            topic -> topic.readCommitted().hasNoDuplicateValues(),
            TopicAssert::hasEachKeyInOnePartition,
            topic -> topic.jsonValues().doesNotContain("2"),
            topic -> topic.records(String.class, String.class).satisfy(all -> all.hasSizeLessThan(2)));

    private Cluster cluster;
    private TopicHandle bills;
    private Producer<String, String> producer;

    private void start(Cluster.Builder builder) {
        cluster = builder.topic("bills").start();
        bills = cluster.topic("bills");
        producer = cluster.clients().producer(String.class, String.class);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void claimThatHoldsAtOnceIsRefused() {
        start(Cluster.builder());

        CLAIMS_OF_ABSENCE.forEach(claim -> assertRefused(eventually(), claim));
        write("1");
        CLAIMS_OF_ABSENCE.forEach(claim -> assertRefused(eventually(), claim));
        CLAIMS_OF_ABSENCE.forEach(claim -> claim.accept(assertThat(bills)));
        assertThat(bills).throughout(SHORT).doesNotContainValues("2");
    }

    @Test
    void onlyAnEarlierClaimThatNeedsARecordAllowsIt() {
        start(Cluster.builder());
        write("1");
        List<Consumer<TopicAssert>> needingARecord = List.of(
                topic -> topic.hasRecords(1),
                topic -> topic.hasValues("1"),
                topic -> topic.hasValuesOfKey("key", "1"),
                topic -> topic.hasValuesByKey(Map.of("key", List.of("1"))),
                topic -> topic.containsValues("1"),
                topic -> topic.jsonValues().contains("1"),
                topic -> topic.jsonValues().containsExactlyInAnyOrder("1"),
                topic -> topic.records(String.class, String.class).anySatisfy(record -> {}),
                topic -> topic.records(String.class, String.class).satisfy(all -> all.hasSize(1)),
                TopicAssert::hasMonotonicHighWatermark,
                topic -> topic.hasNoStallLongerThan(LONG));

        for (Consumer<TopicAssert> earlier : needingARecord) {
            TopicAssert waiting = eventually();
            earlier.accept(waiting);
            waiting.hasNoDuplicateValues().withHeader("type", "other").hasNoRecords();

            TopicAssert once = assertThat(bills);
            earlier.accept(once);
            once.eventually(LONG).hasNoDuplicateValues();
        }
        for (Consumer<TopicAssert> earlier : CLAIMS_OF_ABSENCE) {
            TopicAssert once = assertThat(bills);
            earlier.accept(once);
            assertRefused(once.eventually(LONG), TopicAssert::hasNoDuplicateValues);
        }
        assertRefused(eventually().exists().hasPartitions(1), TopicAssert::hasNoDuplicateValues);
    }

    @Test
    void claimThatIsFalseAtFirstWaits() {
        start(Cluster.builder());
        write("1");
        AtomicBoolean hasWritten = new AtomicBoolean();

        assertThatThrownBy(assertThat(bills).eventually(SHORT)::hasNoRecords)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("count of records");
        eventually()
                .records(String.class, String.class)
                .satisfy(all -> all.matches(records -> {
                    if (records.size() == 1 && !hasWritten.getAndSet(true)) {
                        write("2");
                    }
                    return records.size() % 2 == 0;
                }));
    }

    @Test
    void waitForTheTopicItselfDoesNotAllowIt() {
        start(Cluster.builder());
        TopicHandle later = cluster.topic("later");

        assertThatThrownBy(assertThat(later).eventually(SHORT)::hasNoRecords)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("there is no such topic");
        CompletableFuture<?> created = CompletableFuture.runAsync(() -> cluster.createTopic("later", topic -> {}));
        assertRefused(assertThat(later).eventually(LONG), TopicAssert::hasNoRecords);
        assertThat(created).succeedsWithin(LONG);
    }

    @Test
    void openTransactionAndAnAbortInThisTestAllowIt() throws Exception {
        start(Cluster.builder());
        cluster.transactions().open("billing", bills.partition(0), "1").commit();
        assertRefused(eventually(), TopicAssert::hasNoDuplicateValues);
        OpenTransaction open = cluster.transactions().open("billing", bills.partition(0), "2");

        assertAllowedOnlyInTheTestOf(topic -> topic.readCommitted().doesNotContainValues("2"), () -> {
            eventually().readCommitted().doesNotContainValues("2");
            open.abort();
            assertThat(bills.partition(0)).eventually(LONG).hasNoOpenTransactions();
        });
    }

    @Test
    void deletionInThisTestAllowsIt() throws Exception {
        assertDeletionAllowsIt(Cluster.builder());
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(names = {"PROCESSES", "APACHE_KAFKA"})
    void deletionInThisTestAllowsItOnOtherBackends(BackendType backend) throws Exception {
        assertDeletionAllowsIt(Cluster.builder().backend(backend));
    }

    private void assertDeletionAllowsIt(Cluster.Builder builder) throws Exception {
        start(builder);
        write("1");

        assertAllowedOnlyInTheTestOf(
                TopicAssert::hasNoRecords,
                () -> assertThat(cluster.clients()
                                .admin()
                                .deleteRecords(Map.of(new TopicPartition("bills", 0), RecordsToDelete.beforeOffset(1)))
                                .all())
                        .succeedsWithin(LONG));
    }

    @Test
    void retentionInThisTestAllowsIt() throws Exception {
        start(Cluster.builder());
        write("1");

        assertAllowedOnlyInTheTestOf(TopicAssert::hasNoRecords, () -> {
            cluster.clock().advance(Duration.ofDays(8));
            assertThat(bills.partition(0)).eventually(LONG).hasLogStartOffset(1);
        });
    }

    @Test
    void compactionInThisTestAllowsIt() throws Exception {
        start(Cluster.builder());
        bills = cluster.topic(cluster.createTopic(topic -> topic.config("cleanup.policy", "compact")
                .config("min.compaction.lag.ms", "86400000")
                .config("max.compaction.lag.ms", "86400000")));
        write("1");
        write("2");

        assertAllowedOnlyInTheTestOf(topic -> topic.doesNotContainValues("1"), () -> {
            cluster.clock().advance(Duration.ofDays(2));
            long nowMs = System.currentTimeMillis() + Duration.ofDays(2).toMillis();
            assertThat(producer.send(new ProducerRecord<>(bills.name(), 0, nowMs, "other", "3")))
                    .succeedsWithin(LONG);
            cluster.clock().advance(Duration.ofDays(2));
            eventually().hasValues("2", "3");
        });
    }

    @Test
    void lossInThisTestAllowsIt() throws Exception {
        start(Cluster.builder());
        write("1");

        assertAllowedOnlyInTheTestOf(TopicAssert::hasNoRecords, () -> {
            cluster.broker(1).losePower(bills.partition(0), 0);
            cluster.broker(1).restart();
        });
    }

    /** The claim holds at the first look after the change. */
    private void assertAllowedOnlyInTheTestOf(Consumer<TopicAssert> claim, Runnable change) throws Exception {
        RunningTests tests = RunningTests.of(cluster);
        try (AutoCloseable test = tests.begin("changes")) {
            change.run();
            claim.accept(eventually());
        }
        try (AutoCloseable test = tests.begin("later")) {
            assertRefused(eventually(), claim);
        }
        // Without a running test, the whole life of the cluster counts.
        claim.accept(eventually());
    }

    private TopicAssert eventually() {
        return assertThat(bills).eventually(LONG);
    }

    private void write(String value) {
        assertThat(producer.send(new ProducerRecord<>(bills.name(), "key", value)))
                .succeedsWithin(LONG);
    }

    private static void assertRefused(TopicAssert topic, Consumer<TopicAssert> claim) {
        assertThatIllegalStateException()
                .isThrownBy(() -> claim.accept(topic))
                .withMessageContainingAll("whenProcessed", "throughout");
    }
}
