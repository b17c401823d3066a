package io.tidemark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.acl.AclOperation;
import io.tidemark.internal.support.failures.Mistake;
import io.tidemark.requests.ReplicationRule;
import io.tidemark.requests.RequestObserver;
import io.tidemark.requests.RequestRule;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TestMistakesIT {
    private static final Mistake MISTAKE = new Mistake("check", "was in vain");

    private final Cluster cluster = Cluster.builder().topic("orders").start();
    private final TestMistakes mistakes = TestMistakes.of(cluster);
    private final ExecutorService other = Executors.newSingleThreadExecutor();

    @AfterEach
    void close() {
        other.shutdown();
        cluster.close();
    }

    private AutoCloseable begin(String name) {
        return RunningTests.of(cluster).begin(name);
    }

    private void send() throws Exception {
        cluster.clients()
                .producer(String.class, String.class)
                .send(new ProducerRecord<>("orders", "order"))
                .get();
    }

    @Test
    void amongParallelTestsOnlyTheOneFailsWhoseThreadHasMadeTheMistake() throws Exception {
        AutoCloseable correct = other.submit(() -> begin("correct")).get();
        AutoCloseable wrong = begin("wrong");
        CompletableFuture.runAsync(() -> mistakes.report(MISTAKE), task -> new Thread(task).start())
                .join();

        assertThatThrownBy(wrong::close).hasMessageEndingWith("check was in vain");
        assertThatCode(correct::close).doesNotThrowAnyException();
    }

    @Test
    void aMistakeOnAThreadOfNoTestFailsTheLastOfThem() throws Exception {
        other.submit(() -> {}).get();
        AutoCloseable first = begin("first");
        AutoCloseable last = begin("last");
        other.submit(() -> mistakes.report(MISTAKE)).get();

        assertThatCode(first::close).doesNotThrowAnyException();
        assertThatThrownBy(last::close).hasMessageContaining("one of the parallel tests [first, last]");
    }

    @Test
    void aSuspicionEndsWithWhatTheTestDoesLaterAlsoIfAResetRemovesThat() {
        AutoCloseable test = begin("creates");
        mistakes.suspect(() -> cluster.topic("later").exists() ? Optional.empty() : Optional.of(MISTAKE));
        cluster.createTopic("later", topic -> {});
        cluster.reset();

        assertThatCode(test::close).doesNotThrowAnyException();
    }

    @Test
    void theFirstErrorOfAListenerFailsItsTest() throws Exception {
        AutoCloseable test = begin("observes");
        AssertionError error = new AssertionError("acks");
        try (RequestObserver observer = cluster.requests().on("PRODUCE").observe(message -> {
            throw error;
        })) {
            send();
        }

        assertThatThrownBy(test::close)
                .hasMessageContaining("listener for requests has thrown java.lang.AssertionError: acks at PRODUCE")
                .hasCauseReference(error)
                .hasNoSuppressedExceptions();
    }

    @Test
    void theEndOfATestWaitsForAListenerThatIsNotClosed() throws Exception {
        AutoCloseable test = begin("observes");
        CompletableFuture<Void> ended = new CompletableFuture<>();
        cluster.requests().on("PRODUCE").observe(message -> {
            ended.completeOnTimeout(null, 500, TimeUnit.MILLISECONDS).join();
            throw new AssertionError("acks");
        });
        send();

        assertThatThrownBy(test::close).hasMessageContaining("has thrown java.lang.AssertionError: acks");
        ended.complete(null);
    }

    @Test
    void anObserverOfATopicThatNeverExistsFailsItsTest() {
        AutoCloseable test = begin("observes");
        for (String topic : List.of("order", "orders", "later")) {
            cluster.requests().on("PRODUCE").topic(topic).observe(message -> {}).close();
        }
        cluster.createTopic("later", topic -> {});

        assertThatThrownBy(test::close)
                .hasMessageContaining("topic order has never existed")
                .hasMessageNotContainingAny("topic orders has", "topic later has");
    }

    @Test
    void anErrorOfAConditionLetsTheRequestPassAndFailsItsTest() throws Exception {
        AutoCloseable test = begin("decides");
        cluster.requests()
                .on("PRODUCE")
                .when(() -> {
                    throw new IllegalStateException("no flag");
                })
                .hold();
        send();

        assertThatThrownBy(test::close).hasMessageContainingAll("condition of the rule [PRODUCE", "no flag");
    }

    @Test
    void onlyAFailedAssertionInTheCallbackOfASendFailsItsTest() throws Exception {
        Producer<String, String> producer = cluster.clients().producer(String.class, String.class);
        ProducerRecord<String, String> order = new ProducerRecord<>("orders", "order");
        AutoCloseable throwing = begin("throws");
        producer.send(order, (written, error) -> {
                    throw new IllegalStateException("on purpose");
                })
                .get();
        assertThatCode(throwing::close).doesNotThrowAnyException();

        AutoCloseable asserting = begin("asserts");
        producer.send(order, (written, error) -> assertThat(written.offset()).isEqualTo(7))
                .get(20, TimeUnit.SECONDS);
        assertThatThrownBy(asserting::close).hasMessageContainingAll("callback of producer", "expected: 7L");
    }

    @Test
    void failsForUnfinishedRules() {
        AutoCloseable test = begin("TestMistakesIT.failsForUnfinishedRules");
        cluster.requests().on("PRODUCE").once();
        replication().topic("orders");
        cluster.access().deny("billing", AclOperation.READ);

        assertThatThrownBy(test::close)
                .hasMessageContainingAll("RequestRule at ", "TestMistakesIT.java:", "has had no effect", "onTopic")
                .satisfies(failure -> assertThat(failure.getMessage().lines()).hasSize(4));
    }

    private ReplicationRule replication() {
        return cluster.requests().replicationOf(1);
    }

    @Test
    void passesKeptRefusedAndSharedRules() {
        AutoCloseable test = begin("TestMistakesIT.passesKeptRefusedAndSharedRules");
        RequestRule kept = cluster.requests().on("PRODUCE");
        kept.once().loseAnswer().heal();
        cluster.requests().observe(message -> {}).close();
        RequestRule counted = cluster.requests();
        assertThatThrownBy(() -> counted.times(0)).isInstanceOf(IllegalArgumentException.class);
        RequestRule addressed = cluster.requests();
        assertThatThrownBy(() -> addressed.toBroker(9)).hasMessageContaining("9");
        setUpARule();

        assertThatCode(test::close).doesNotThrowAnyException();
    }

    private void setUpARule() {
        cluster.requests().on("FETCH");
    }

    @ParameterizedTest
    @ValueSource(booleans = false)
    void passesARuleThatAParameterLeavesOut(boolean isDisturbed) {
        AutoCloseable test = begin("TestMistakesIT.passesARuleThatAParameterLeavesOut");
        RequestRule write = cluster.requests().on("PRODUCE");
        if (isDisturbed) {
            write.hold();
        }

        assertThatCode(test::close).doesNotThrowAnyException();
    }

    @Test
    void anErrorOfTheFixturesOwnListenerFailsNoTest() throws Exception {
        AutoCloseable test = begin("sends");
        CompletableFuture<Void> called = new CompletableFuture<>();
        try (RequestObserver observer = ClusterInternals.requests(cluster)
                .on("PRODUCE")
                .observe(message -> {
                    called.complete(null);
                    throw new IllegalStateException("of the fixture");
                })) {
            send();
        }

        assertThat(called).isDone();
        assertThatCode(test::close).doesNotThrowAnyException();
    }
}
