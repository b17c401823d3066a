package io.tidemark.internal.observe.quiet;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static io.tidemark.internal.observe.quiet.PlayedShop.LONG;
import static io.tidemark.internal.observe.quiet.PlayedShop.SHORT;
import static io.tidemark.internal.observe.quiet.PlayedShop.pollUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeout;

import io.tidemark.ClusterWork;
import io.tidemark.RunningTests;
import io.tidemark.assertions.TopicAssert;
import io.tidemark.clients.ShareConsumers;
import io.tidemark.requests.RequestFault;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After {@code eventually()}, a claim that an empty topic would pass waits for the consumers that work on the test's input. */
@Timeout(120)
@Isolated("A long poll is seen only while all consumers of the JVM are in a poll")
class HeldInputIT {
    private static final String HELD = "has fetched orders-0 from offset 0, and has not polled again";

    private final PlayedShop shop = new PlayedShop();
    private final ExecutorService other = Executors.newSingleThreadExecutor();

    @AfterEach
    void close() {
        other.shutdownNow();
        shop.close();
    }

    @Test
    void absenceDoesNotPassUntilTheConsumerPollsAgainThoughItHasCommitted() {
        shop.write("orders");
        Consumer<String, String> billing = shop.receive("orders", "billing");
        billing.commitSync();

        assertThatThrownBy(bills(SHORT)::hasNoRecords).hasMessageContaining(HELD);
        assertPassesWhilePolling(billing, bills(LONG));
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void claimOfTheTestDoesNotPassWhileAConsumerHangs(String protocol) {
        shop.write("orders");
        shop.receive("orders", "billing", "group.protocol=" + protocol);

        assertThatThrownBy(
                        () -> bills(SHORT).records(String.class, String.class).satisfy(all -> all.hasSizeLessThan(2)))
                .hasMessageContaining(HELD);
    }

    @Test
    void absenceDoesNotPassWhileTheRecordLingersInAProducer() {
        processInput();
        try (Producer<String, String> billing = lingering(1_000)) {
            billing.send(new ProducerRecord<>("bills", "1"));

            assertThatThrownBy(bills(Duration.ofSeconds(2))::hasNoRecords).hasMessageContaining("count of records");
        }
    }

    @Test
    void recordsForAnotherTopicAndThoseOfTheTestAreNotAwaited() {
        processInput();
        Producer<String, String> own =
                shop.cluster.clients().producer(String.class, String.class, Map.of("linger.ms", "60000"));
        try (own;
                Producer<String, String> audit = lingering(60_000)) {
            own.send(new ProducerRecord<>("bills", "1"));
            audit.send(new ProducerRecord<>("audit", "1"));

            assertTimeout(Duration.ofSeconds(30), () -> bills(LONG).hasNoRecords());
        }
    }

    @Test
    void recordThatAFaultHoldsBackIsNotAwaited() {
        processInput();
        try (Producer<String, String> billing = lingering(0)) {
            RequestFault held = shop.cluster.requests().on("PRODUCE").hold();
            billing.send(new ProducerRecord<>("bills", "1"));

            assertTimeout(Duration.ofSeconds(20), () -> bills(LONG).hasNoRecords());
            held.heal();
        }
    }

    private void processInput() {
        shop.write("orders");
        pollUntil(shop.receive("orders", "billing"), "it has polled again", () -> holders()
                .isEmpty());
    }

    private Producer<String, String> lingering(int lingerMs) {
        Map<String, Object> config = new HashMap<>(shop.cluster.clientConfig());
        config.put("linger.ms", lingerMs);
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }

    @Test
    void claimThatNeedsARecordDoesNotWait() {
        shop.write("orders");
        shop.receive("orders", "billing");
        shop.write("bills");

        bills(LONG).hasValues("1").hasRecords(1).jsonValues().contains("1");
        bills(SHORT).jsonValues().containsExactlyInAnyOrder("1");
    }

    @Test
    void missingCommitAndOpenTransactionDoNotCountEvenIfTheNextFetchIsLate() {
        shop.write("orders");
        shop.cluster.transactions().open("audit", shop.cluster.partition("audit", 0), "1");

        assertPassesWhilePolling(shop.receive("orders", "billing", "fetch.max.wait.ms=500"), bills(SHORT));
    }

    @Test
    void consumerThatPollsWithAPausedPartitionDoesNotCount() {
        shop.write("orders");
        shop.write("orders");
        Consumer<String, String> billing = shop.receive("orders", "billing", "max.poll.records=1");
        billing.pause(billing.assignment());

        assertPassesWhilePolling(billing, bills(SHORT));
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"org.apache.kafka.common.metrics.JmxReporter", ""})
    void longPollOfAnotherConsumerDoesNotExcuseOneThatHangs(String reporters) {
        shop.write("orders");
        Consumer<String, String> audit = shop.receive("orders", "audit");
        shop.receive("orders", "billing", "metric.reporters=" + reporters);
        Future<?> poll = other.submit(() -> audit.poll(LONG));
        try {
            assertThatThrownBy(() -> bills(Duration.ofSeconds(3)).hasNoRecords())
                    .hasMessageContaining("of group billing");
        } finally {
            audit.wakeup();
            assertThatThrownBy(poll::get).hasCauseInstanceOf(WakeupException.class);
        }
    }

    /** Without a reporter, a consumer that is in no poll looks like one in another JVM. */
    @Tag("slow")
    @Test
    void consumerWhosePollsCannotBeSeenIsNoPass() {
        shop.write("orders");
        shop.receive("orders", "billing", "metric.reporters=");

        assertThatThrownBy(() -> bills(SHORT).hasNoRecords()).hasMessageContaining("cannot be seen from this JVM");
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"org.apache.kafka.common.metrics.JmxReporter", ""})
    void pausedConsumerInOneLongPollDoesNotCount(String reporters) {
        shop.write("orders");
        shop.write("orders");
        Consumer<String, String> billing =
                shop.receive("orders", "billing", "max.poll.records=1", "metric.reporters=" + reporters);

        assertPassesInOnePoll(billing);
    }

    @Test
    void pausedConsumerOfTheFixtureInOneLongPollDoesNotCount() throws Exception {
        shop.write("orders");
        shop.write("orders");
        Consumer<String, String> billing =
                shop.cluster.clients().consumer(String.class, String.class, Map.of("max.poll.records", "1"));
        billing.subscribe(List.of("orders"));
        assertThat(other.submit(() -> billing.poll(LONG)).get()).hasSize(1);

        assertPassesInOnePoll(billing);
    }

    private void assertPassesInOnePoll(Consumer<String, String> billing) {
        billing.pause(billing.assignment());
        Future<?> poll = other.submit(() -> billing.poll(LONG));
        try {
            assertThat(holders()).hasSize(1);
            bills(Duration.ofSeconds(1)).hasNoRecords();
        } finally {
            billing.wakeup();
            assertThatThrownBy(poll::get).hasCauseInstanceOf(WakeupException.class);
        }
    }

    @Test
    void writeOfAnotherProducerIsInputOnlyBeforeARecordWasFetched() {
        try (Producer<String, String> plain = new KafkaProducer<>(
                Map.<String, Object>copyOf(shop.cluster.clientConfig()),
                new StringSerializer(),
                new StringSerializer())) {
            assertThat(plain.send(new ProducerRecord<>("orders", "1"))).succeedsWithin(LONG);
            shop.receive("orders", "billing");
            assertThat(plain.send(new ProducerRecord<>("audit", "1"))).succeedsWithin(LONG);
            shop.receive("audit", "observer");
        }

        assertThat(holders()).containsExactly("billing");
        assertThat(ClusterWork.heldInput(shop.cluster, "orders")).isEmpty();
    }

    @Test
    void inputOfEarlierAndParallelTestsDoesNotCount() throws Exception {
        RunningTests tests = RunningTests.of(shop.cluster);
        shop.write("orders");
        shop.receive("orders", "earlier");

        AutoCloseable own = tests.begin("own");
        assertThat(holders()).isEmpty();
        AutoCloseable parallel = other.submit(() -> tests.begin("parallel")).get();
        other.submit(() -> shop.write("audit")).get();
        shop.receive("audit", "parallel");

        assertThat(holders()).isEmpty();
        assertThat(other.submit(this::holders).get()).containsExactly("parallel");
        parallel.close();
        own.close();
    }

    @Test
    void injectedConsumerThatTheTestPollsDoesNotCount() {
        shop.write("orders");
        Consumer<String, String> own = shop.cluster.clients().consumer(String.class, String.class);
        own.subscribe(List.of("orders"));
        assertThat(own.poll(LONG)).hasSize(1);

        assertThat(holders()).isEmpty();
    }

    @Test
    @SuppressWarnings("unchecked")
    void shareConsumerHoldsItsRecordsUntilItAcknowledgesThem() throws Exception {
        shop.write("orders");
        var worker = (ShareConsumer<String, String>) ShareConsumers.create(
                shop.cluster.clients(), String.class, String.class, Map.of("group.id", "workers"));
        worker.subscribe(List.of("orders"));
        assertThat(other.submit(() -> worker.poll(LONG)).get()).hasSize(1);

        assertThat(holders()).containsExactly("workers");
        other.submit(() -> worker.commitSync()).get();
        assertThat(holders()).isEmpty();
    }

    private TopicAssert bills(Duration timeout) {
        return assertThat(shop.cluster.topic("bills")).eventually(timeout);
    }

    private List<String> holders() {
        return ClusterWork.heldInput(shop.cluster, "bills").stream()
                .map(held -> held.delivery().groupId())
                .toList();
    }

    private void assertPassesWhilePolling(Consumer<String, String> consumer, TopicAssert bills) {
        CompletableFuture<Void> check = CompletableFuture.runAsync(bills::hasNoRecords, other);
        pollUntil(consumer, "the assertion has ended", check::isDone);
        assertThat(check).isCompleted();
    }
}
