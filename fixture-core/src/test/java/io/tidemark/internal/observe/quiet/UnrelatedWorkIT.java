package io.tidemark.internal.observe.quiet;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static io.tidemark.internal.observe.quiet.PlayedShop.LONG;
import static io.tidemark.internal.observe.quiet.PlayedShop.reasons;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import io.tidemark.ClusterWork;
import io.tidemark.RunningTests;
import io.tidemark.internal.observe.quiet.Obstacle.Kind;
import io.tidemark.internal.observe.quiet.Obstacle.Weight;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Only what may lie between the input and the checked topic makes {@code whenProcessed} fail. */
@Timeout(120)
class UnrelatedWorkIT {
    private static final Duration SOON = Duration.ofMillis(500);

    @Test
    void recordFromBeforeTheInputIsAwaitedButCausesNoRefusal() {
        try (PlayedShop shop = new PlayedShop()) {
            shop.write("audit");
            shop.receive("audit", "audit");
            shop.write("orders");
            shop.receive("orders", "billing").commitSync();

            assertThat(ClusterWork.obstacles(shop.cluster, List.of("orders"), List.of(), "bills", null))
                    .extracting(Obstacle::subject, Obstacle::weight)
                    .containsExactly(tuple("audit", Weight.BESIDE));
            shop.bills().eventually(SOON).hasNoRecords();
            shop.bills().byGroups("billing").hasNoRecords();
        }
    }

    @Test
    void recordOfAnEarlierTestIsNotAwaited() throws Exception {
        try (PlayedShop shop = new PlayedShop()) {
            shop.write("audit");
            shop.write("orders");
            shop.receive("audit", "audit");
            Consumer<String, String> billing = shop.receive("orders", "billing");
            try (AutoCloseable test = RunningTests.of(shop.cluster).begin("later")) {
                shop.write("orders");
                assertThat(billing.poll(LONG)).hasSize(1);
                billing.commitSync();

                shop.bills().hasNoRecords();
            }
        }
    }

    /** The application has two inputs, and names only one. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void resultOfAnotherInputIsAwaited(boolean isOfEarlierTest) throws Exception {
        CompletableFuture<Void> mayWork = new CompletableFuture<>();
        try (PlayedShop shop = new PlayedShop();
                Relay other = new Relay(shop.cluster, "audit", "bills", Relay.Commit.SYNC, "classic", mayWork::join);
                AutoCloseable release = () -> mayWork.complete(null)) {
            shop.write("audit");
            shop.cluster.group(other.groupId()).awaitStable(1, LONG);
            try (AutoCloseable test =
                    isOfEarlierTest ? RunningTests.of(shop.cluster).begin("later") : () -> {}) {
                shop.write("orders");
                shop.receive("orders", "billing").commitSync();
                assertThatThrownBy(() -> shop.bills().eventually(SOON).hasRecords(1))
                        .hasMessageContaining("Expecting count of records");

                mayWork.completeAsync(() -> null, CompletableFuture.delayedExecutor(300, TimeUnit.MILLISECONDS));
                shop.bills().hasRecords(1);
            }
        }
    }

    @Test
    void recordFromAfterTheInputCountsUnlessTheTestNamesTheGroups() {
        try (PlayedShop shop = new PlayedShop()) {
            shop.write("orders");
            shop.receive("orders", "billing").commitSync();
            shop.write("audit");
            shop.receive("audit", "audit");

            assertThatThrownBy(shop.bills().eventually(PlayedShop.SHORT)::hasNoRecords)
                    .hasMessageContainingAll("group audit has not finished 1 record", "byGroups");
            shop.bills().byGroups("billing").hasNoRecords();
            assertThat(reasons(shop.bills().byGroups("billing", "audit"))).containsExactly(Kind.UNFINISHED);
            assertThatThrownBy(shop.bills().byGroups("biling").eventually(PlayedShop.SHORT)::hasNoRecords)
                    .hasMessageContaining("no coordinator knows the group biling. Did you mean [billing]?");
            assertThatThrownBy(() -> assertThat(shop.cluster.topic("bills")).byGroups("billing"))
                    .hasMessageContaining("Put whenProcessed(inputTopic) before it");
        }
    }

    @Test
    void namedGroupsMustReadTheInput() {
        try (PlayedShop shop = new PlayedShop()) {
            shop.write("orders");
            shop.write("audit");
            shop.receive("audit", "audit").commitSync();

            assertThat(reasons(shop.bills().byGroups("audit"))).containsExactly(Kind.NO_READER);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void readerOfTheOutputAndOfAnotherTopicIsAwaitedWhileItWorks(boolean commits) {
        try (PlayedShop shop = new PlayedShop()) {
            shop.write("orders");
            shop.receive("orders", "billing").commitSync();
            shop.write("bills");
            Consumer<String, String> mailer = shop.consumer("mailer");
            mailer.subscribe(List.of("bills", "audit"));
            assertThat(mailer.poll(LONG)).hasSize(1);

            assertThat(awaitedIn(shop)).containsExactly("mailer");
            shop.bills().eventually(PlayedShop.SHORT).hasRecords(1);

            if (commits) {
                mailer.commitSync();
            } else {
                PlayedShop.pollUntil(
                        mailer, "it is not awaited", () -> awaitedIn(shop).isEmpty());
            }
            assertThat(awaitedIn(shop)).isEmpty();
        }
    }

    @Test
    void groupThatGoesOnWithARecordOfAnEarlierTestIsAwaited() throws Exception {
        try (PlayedShop shop = new PlayedShop()) {
            shop.write("audit");
            try (AutoCloseable test = RunningTests.of(shop.cluster).begin("later")) {
                shop.write("orders");
                shop.receive("orders", "billing").commitSync();
                shop.receive("audit", "audit");

                assertThat(awaitedIn(shop)).containsExactly("audit");
            }
        }
    }

    @Test
    void whatAFurtherGroupWritesDuringTheWaitFailsNoLaterAssertion() {
        try (PlayedShop shop = new PlayedShop(Cluster.builder()
                .topic("orders")
                .topic("bills")
                .topic("refunds")
                .topic("audit"))) {
            shop.write("orders");
            shop.receive("orders", "billing").commitSync();
            shop.write("bills");
            Consumer<String, String> mailer = shop.consumer("mailer");
            mailer.subscribe(List.of("bills", "refunds"));
            assertThat(mailer.poll(LONG)).hasSize(1);
            ExtraWaits waits = ClusterInternals.attached(shop.cluster, ExtraWaits.class, ExtraWaits::new);

            CompletableFuture<?> first =
                    CompletableFuture.runAsync(() -> shop.bills().hasRecords(1));
            await("the wait for the mailer")
                    .atMost(LONG)
                    .until(() -> !waits.of(List.of("orders"), "bills").isEmpty());
            shop.write("audit");
            mailer.commitSync();
            assertThat(first).succeedsWithin(LONG);
            shop.receive("audit", "test");

            assertThat(reasons(shop.bills())).isEmpty();
            shop.write("audit");
            assertThat(reasons(shop.bills())).containsExactly(Kind.UNFINISHED);
        }
    }

    private static List<String> awaitedIn(PlayedShop shop) {
        return ClusterWork.obstacles(shop.cluster, List.of("orders"), List.of(), "bills", null).stream()
                .filter(obstacle -> obstacle.weighs(Weight.IN_PROGRESS))
                .map(Obstacle::subject)
                .toList();
    }

    @Test
    void readerOfTheOutputThatNobodyPollsIsNotAwaitedUntilTheTimeout() {
        try (PlayedShop shop = new PlayedShop()) {
            shop.write("orders");
            shop.write("bills");
            shop.receive("orders", "billing").commitSync();
            Consumer<String, String> reader = shop.consumer("test");
            reader.subscribe(List.of("bills", "audit"));
            assertThat(reader.poll(LONG)).hasSize(1);

            shop.bills().hasRecords(1);
        }
    }

    @Test
    void producerOfAnUnreadTopicCausesNoRefusal() {
        try (PlayedShop shop = new PlayedShop()) {
            shop.write("orders");
            shop.receive("orders", "billing").commitSync();
            shop.cluster
                    .clients()
                    .producer(String.class, String.class, Map.of("linger.ms", 600_000, "delivery.timeout.ms", 700_000))
                    .send(new ProducerRecord<>("audit", "1"));

            shop.bills().eventually(SOON).hasNoRecords();
        }
    }

    @Test
    void pausedBrokerCountsOnlyIfItHasAPart() {
        try (PlayedShop shop = new PlayedShop(Cluster.builder()
                .brokers(3)
                .topic("orders", topic -> topic.replicas(0, 1))
                .topic("bills", topic -> topic.replicas(0, 1))
                .config("broker.session.timeout.ms", "600000"))) {
            shop.write("orders");
            String group = IntStream.range(0, 100)
                    .mapToObj(n -> "billing-" + n)
                    .peek(id -> shop.receive("orders", id).commitSync())
                    .filter(id -> shop.cluster.group(id).snapshot().coordinator() != 1)
                    .findFirst()
                    .orElseThrow();
            int coordinator = shop.cluster.group(group).snapshot().coordinator();

            shop.cluster.broker(coordinator == 2 ? 3 : 2).pause();
            shop.cluster.controller().pause();
            shop.bills().hasNoRecords();

            shop.cluster.broker(coordinator).pause();
            assertThat(reasons(shop.bills())).containsExactly(Kind.NO_COORDINATOR);
            shop.cluster.broker(coordinator).resume();
            shop.cluster.broker(1).pause();
            assertThat(reasons(shop.bills())).contains(Kind.NO_LEADER);
        }
    }
}
