package io.tidemark.internal.explain.causes;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.evidence.Evidence;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/** Each test has something that has gone wrong, and that is a cause only for an assertion which is linked to it. */
@Timeout(120)
class LinksIT {
    private final Scene scene = new Scene();
    private final Cluster cluster = scene.start(builder ->
            builder.topic("orders").topic("bills").topic("audit", topic -> topic.config("max.message.bytes", "200")));
    private final Producer<String, String> shop = scene.producer("shop");

    @AfterEach
    void close() {
        scene.close();
    }

    @Test
    void aRefusedWriteExplainsOnlyItsOwnTopic() {
        write("bills", "pen");
        write("audit", "x".repeat(500));

        assertThat(findingsWithout("book", "audit")).contains("MESSAGE_TOO_LARGE");
        assertThat(findingsWithout("book", "bills")).isEmpty();
    }

    @Test
    void aRefusedWriteToATopicThatNobodyReadsIsNoCauseIfOtherInputIsRead() {
        write("audit", "x".repeat(500));
        write("orders", "book");
        Steps.read(scene.subscriber("billing-1"), 1);

        assertThat(findingsWithout("9.99", "bills")).doesNotContain("MESSAGE_TOO_LARGE");
        assertThat(findingsWithout("9.99", "audit")).contains("MESSAGE_TOO_LARGE");
        assertThat(findingsOf(catchThrowable(() -> assertThat(List.of("pen")).contains("book"))))
                .as("a failure of another library that quotes the other input")
                .doesNotContain("MESSAGE_TOO_LARGE");
        assertThat(findingsOf(catchThrowable(() -> assertThat(List.of("pen")).contains("9.99"))))
                .as("one that quotes no record")
                .contains("MESSAGE_TOO_LARGE");
    }

    @Test
    void inputOfTheTestThatNobodyReadsComesBeforeTheConsumerOfItsOtherInput() throws Exception {
        Producer<String, String> test = cluster.clients().producer(String.class, String.class, Map.of());
        test.send(new ProducerRecord<>("orders", "book")).get();
        var billing = scene.subscriber("billing-1");
        Steps.read(billing, 1);
        billing.commitSync();
        assertThat(findingsWithout("9.99", "bills")).contains("was sent book");

        test.send(new ProducerRecord<>("audit", "login")).get();
        assertThat(findingsWithout("9.99", "bills"))
                .startsWith("  No consumer has asked for the records in audit")
                .doesNotContain("billing");

        // Beside a connector, no topic is reported as unread, so that finding cannot take the place of the other one.
        Steps.sendAndForget(scene.producer("connector-producer-feed-0"), new ProducerRecord<>("audit", "logout"));
        assertThat(findingsWithout("9.99", "bills")).contains("was sent book");
    }

    @Test
    void recordsInSeveralPartitionsAreNoCauseIfTheirOrderIsNotChecked() {
        cluster.createTopic("events", topic -> topic.partitions(2));
        Steps.sendAndForget(shop, new ProducerRecord<>("events", 0, "a", "first"));
        Steps.sendAndForget(shop, new ProducerRecord<>("events", 1, "b", "second"));

        Throwable ordered =
                catchThrowable(() -> assertThat(List.of("second", "first")).containsExactly("first", "second"));
        Throwable unordered =
                catchThrowable(() -> assertThat(List.of("first")).containsExactlyInAnyOrder("first", "second"));

        assertThat(findingsOf(ordered)).contains("only within a partition");
        assertThat(findingsOf(unordered)).doesNotContain("only within a partition");
    }

    @Test
    void aLateConsumerCountsOnlyOnTheWayOfTheMissingRecord() {
        write("orders", "book");
        write("audit", "login");
        var auditor = scene.consumer("auditor", "group.id=auditing", "auto.offset.reset=latest");
        auditor.subscribe(List.of("audit"));
        scene.readToEnd(auditor);

        assertThat(findingsWithout("login", "bills")).contains("skipped login");
        assertThat(findingsWithout("book", "bills"))
                .contains("No consumer has asked for the records in orders")
                .doesNotContain("auditor");
    }

    @Test
    void anOpenTransactionExplainsOnlyItsOwnTopic() {
        write("bills", "pen");
        Producer<String, String> auditor = scene.producer("auditor", "transactional.id=auditing");
        auditor.initTransactions();
        auditor.beginTransaction();
        Steps.sendAndForget(auditor, new ProducerRecord<>("audit", "login"));
        assertThat(findingsWithout("book", "audit")).contains("held up by transaction auditing", "not committed");

        scene.beginTest();
        write("bills", "ink");

        assertThat(findingsWithout("book", "bills")).isEmpty();
    }

    @Test
    void aSpareMemberOfAnApplicationIsNoCause() {
        var first = scene.subscriber("billing-1", "heartbeat.interval.ms=50");
        var second = scene.subscriber("billing-2", "heartbeat.interval.ms=50");
        for (var member : List.of(first, second)) {
            scene.runUntilStuck(
                    () -> {
                        while (!Thread.currentThread().isInterrupted()) {
                            Steps.poll(member);
                        }
                        return null;
                    },
                    () -> true);
        }
        Steps.await(
                "a stable group",
                () -> cluster.group("billing")
                        .snapshotIfPresent()
                        .filter(group ->
                                group.members().size() == 2 && group.state().equals("Stable"))
                        .isPresent());
        write("orders", "book");
        Steps.await(
                "the delivery", () -> !ClusterAccount.of(cluster).deliveries().isEmpty());

        assertThat(findingsWithout("book", "bills")).contains("was sent book").doesNotContain("has no partition");
    }

    @Test
    void membersOfOneGroupThatReadDifferentTopicsAreNoCause() {
        // The leader asks for the topics of all members, and would create the missing one.
        String[] settings = {"heartbeat.interval.ms=50", "allow.auto.create.topics=false"};
        var billing = scene.subscriber("billing-1", settings);
        var auditor = scene.consumer("auditor-1", settings);
        auditor.subscribe(List.of("audit"));
        var refunding = scene.consumer("refunding-1", settings);
        refunding.subscribe(List.of("refunds"));
        write("orders", "book");
        Steps.await("a delivery in a stable group", () -> {
            List.of(billing, auditor, refunding).forEach(Steps::poll);
            return !ClusterAccount.of(cluster).deliveries().isEmpty()
                    && cluster.group("billing")
                            .snapshotIfPresent()
                            .filter(group -> group.members().size() == 3
                                    && group.assigned().size() == 2)
                            .isPresent();
        });

        assertThat(findingsOf(new AssertionError("expected: <2> but was: <1>")))
                .doesNotContain("are all in group", "has no partition");
    }

    @Test
    void aListThatShouldBeEmptyIsLinkedToTheRecordsThatItQuotes() {
        Steps.sendAndForget(shop, new ProducerRecord<>("orders", "order-7", "1"));
        scene.readToEnd(scene.subscriber("billing-1", "auto.offset.reset=latest"));

        assertThat(findingsOf(
                        catchThrowable(() -> assertThat(List.of("order-7")).isEmpty())))
                .contains("skipped order-7");
        assertThat(findingsOf(
                        catchThrowable(() -> assertThat(List.of("order-8", 1)).isEmpty())))
                .isEmpty();
    }

    @Test
    void theRecordThatAnotherLibraryQuotesComesFirst() {
        var auditor = scene.consumer("auditor", "group.id=auditing");
        auditor.subscribe(List.of("audit"));
        write("audit", "login");
        Steps.read(auditor, 1);
        write("audit", "x".repeat(500));
        write("orders", "book");
        scene.readToEnd(scene.subscriber("billing-1", "auto.offset.reset=latest"));

        assertThat(findingsOf(catchThrowable(() -> assertThat(List.of("pen")).contains("book")))
                        .lines())
                .satisfiesExactly(
                        first -> assertThat(first).contains("skipped book"),
                        second -> assertThat(second).contains("MESSAGE_TOO_LARGE"));
    }

    @Test
    void aProducerThatHasNamedNoTopicIsNoCause() {
        Steps.await(
                "the metadata", () -> ClusterAccount.of(cluster).client("shop").hasSent(ApiKey.METADATA));

        assertThat(findingsWithout("book", "bills")).isEmpty();
    }

    @Test
    void theFateOfTheMissingRecordComesBeforeTheHarmOfAnother() {
        write("audit", "x".repeat(500));
        Producer<String, String> auditor = scene.producer("auditor", "transactional.id=auditing");
        auditor.initTransactions();
        auditor.beginTransaction();
        Steps.sendAndForget(auditor, new ProducerRecord<>("audit", "login"));
        auditor.abortTransaction();
        Steps.await("the marker", () -> cluster.partition("audit", 0).lastStableOffset() == 2);

        Throwable failure = catchThrowable(
                () -> assertThat(cluster.topic("audit")).readCommitted().hasValues("login"));

        assertThat(findingsOf(failure).lines())
                .satisfiesExactly(
                        first -> assertThat(first).contains("login is in audit-0", "aborted"),
                        second -> assertThat(second).contains("MESSAGE_TOO_LARGE"));
    }

    @Test
    void anInjectedErrorIsNamedAndGetsNoAdviceUnlikeARealOne() {
        cluster.requests().on(ApiKey.PRODUCE).once().answer(ErrorCode.MESSAGE_TOO_LARGE);
        write("audit", "login");
        write("audit", "x".repeat(500));

        assertThat(findingsWithout("login", "audit").lines().limit(2))
                .satisfiesExactly(
                        first -> assertThat(first)
                                .contains("login", "MESSAGE_TOO_LARGE (injected)")
                                .doesNotContain("max.message.bytes"),
                        second ->
                                assertThat(second).contains("max.message.bytes").doesNotContain("injected"));
    }

    @Test
    void anInjectedRefusalOfAGroupGetsNoAdviceAboutAcls() {
        write("orders", "book");
        cluster.requests().on(ApiKey.JOIN_GROUP).answer(ErrorCode.GROUP_AUTHORIZATION_FAILED);
        var billing = scene.subscriber("billing-1");
        assertThat(catchThrowable(() -> Steps.read(billing, 1))).isInstanceOf(GroupAuthorizationException.class);

        assertThat(findingsWithout("book", "bills"))
                .startsWith("  [billing-1] got GROUP_AUTHORIZATION_FAILED (injected) for JOIN_GROUP")
                .doesNotContain("ACL");
    }

    @Test
    void aTestKeepsItsFaultsWhenItAdvancesTheClock() {
        cluster.requests().topic("audit").loseAnswer().heal();
        cluster.clock().advance(Duration.ofHours(1));
        scene.beginTest();
        cluster.requests().topic("bills").closeConnection().heal();
        cluster.clock().advance(Duration.ofHours(1));

        assertThat(findingsWithout("book", "bills"))
                .contains("From then on, a fault closes the connection")
                .doesNotContain("the response");
    }

    @Test
    void aSkippedRecordExplainsAWrongValueOnlyIfTheFailureShowsIt() {
        write("orders", "book");
        scene.readToEnd(scene.subscriber("billing-1", "auto.offset.reset=latest"));

        assertThat(findingsOf(catchThrowable(() -> assertThat("EUR 12.5").isEqualTo("EUR 12.50"))))
                .isEmpty();
        assertThat(findingsOf(catchThrowable(() -> assertThat("pen").isEqualTo("book"))))
                .contains("skipped book");
    }

    @Test
    void aRedeliveryExplainsAMissingRecordButNoWrongValue() {
        write("orders", "book");
        var billing = scene.subscriber("billing-1");
        for (int i = 0; i < 3; i++) {
            Steps.read(billing, 1);
            billing.seek(Scene.ORDERS, 0);
        }
        write("bills", "120");

        assertThat(findingsWithout("119", "bills")).contains("has asked for it again");
        assertThat(findingsOf(
                        catchThrowable(() -> assertThat(cluster.topic("bills")).hasValues("119"))))
                .isEmpty();
    }

    @Test
    void anErrorIsNotPutDownToTheRecordOfAnotherConsumer() throws InterruptedException {
        write("audit", "login");
        write("orders", "book");
        var auditor = scene.consumer("auditor", "group.id=auditing");
        auditor.assign(List.of(new TopicPartition("audit", 0)));
        var billing = scene.consumer("billing-1");
        billing.assign(List.of(Scene.ORDERS));
        Steps.read(auditor, 1);
        Steps.read(billing, 1);
        for (String name : List.of("auditing-worker", "timer")) {
            Thread thread = new Thread(() -> LoggerFactory.getLogger("shop").error("error of {}", name), name);
            thread.start();
            thread.join();
        }

        assertThat(findingsOf(new AssertionError("no bill"))).doesNotContain("right after [billing-1]");
    }

    @Test
    void whatAnEarlierTestHasLeftInAnUnusedTopicIsNoCause() {
        Producer<String, String> auditor = scene.producer("auditor", "transactional.id=auditing");
        auditor.initTransactions();
        auditor.beginTransaction();
        Steps.sendAndForget(auditor, new ProducerRecord<>("audit", "login"));
        auditor.close(Duration.ZERO);
        long closedMs = System.currentTimeMillis();
        Steps.await("a later time", () -> System.currentTimeMillis() > closedMs + 50);
        scene.beginTest();
        write("bills", "pen");

        assertThat(findingsOf(new AssertionError("expected: <2> but was: <1>"))).doesNotContain("held up");
        assertThat(findingsOf(new AssertionError("nothing in audit"))).contains("held up");
    }

    @Test
    void aConsumerThatJoinsTheGroupOfARunningServiceHasNoPartition() {
        write("orders", "book");
        var service = scene.subscriber("billing-1", "heartbeat.interval.ms=50");
        Steps.read(service, 1);
        service.commitSync();
        scene.runUntilStuck(
                () -> {
                    while (!Thread.currentThread().isInterrupted()) {
                        Steps.poll(service);
                    }
                    return null;
                },
                () -> true);
        Steps.pollUntil(
                scene.subscriber("billing-2"),
                "a stable group",
                () -> cluster.group("billing")
                        .snapshotIfPresent()
                        .filter(group ->
                                group.members().size() == 2 && group.state().equals("Stable"))
                        .isPresent());

        assertThat(findingsOf(new AssertionError("expected: <1> but was: <0>")))
                .startsWith("  [billing-2] has no partition in group billing");
    }

    @Test
    void aMissingValueOfSeveralWordsIsQuoted() {
        assertThat(catchThrowable(() -> assertThat(cluster.topic("bills")).hasValues("bill for 30")))
                .hasMessageContaining("\"bill for 30\" was never sent");
    }

    private void write(String topic, String value) {
        Steps.sendAndForget(shop, new ProducerRecord<>(topic, value));
    }

    private String findingsWithout(String value, String topic) {
        return findingsOf(catchThrowable(() -> assertThat(cluster.topic(topic)).containsValues(value)));
    }

    private String findingsOf(Throwable failure) {
        return Evidence.of(cluster, "test", failure, scene.testTime()).findings();
    }
}
