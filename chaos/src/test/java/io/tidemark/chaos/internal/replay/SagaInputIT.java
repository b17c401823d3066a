package io.tidemark.chaos.internal.replay;

import static io.tidemark.chaos.internal.replay.SagaService.sql;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.chaos.exactlyonce.TestedApplication;
import io.tidemark.chaos.internal.engine.result.Guarantee;
import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.chaos.internal.frameworks.TestReplays;
import io.tidemark.chaos.internal.replay.SagaService.Form;
import io.tidemark.chaos.internal.replay.report.BurstResult;
import io.tidemark.chaos.internal.replay.report.TestResult;
import io.tidemark.chaos.internal.replay.request.ReplayRequest;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Replays tests in which a call creates an order, and the replies follow as soon as the row has its state. */
@Timeout(600)
class SagaInputIT {
    private static final Duration LONG = Duration.ofSeconds(60);

    private volatile boolean isRelayDue = true;

    private interface Body {
        void run(SagaService saga, Connection db, Cluster cluster) throws Exception;
    }

    @Test
    @Tag("slow")
    void theOutputOfACallIsNoInputAlthoughItIsRead() throws Exception {
        TestResult result = replay(
                new Form("events", false, true, false),
                (saga, db, cluster) -> cluster.group("saga").awaitCommitted("events", 0, 1, LONG));

        assertThat(result.bursts()).isEmpty();
        assertThat(result.obstacle()).contains("writes nothing when it gets its records in events again");
    }

    @Test
    @Tag("long")
    void repliesInATopicThatTheApplicationWritesAreInput() throws Exception {
        TestResult result = replay(new Form("events", false, true, false), (saga, db, cluster) -> {
            reply(saga, db, "events", "paid");
            reply(saga, db, "events", "shipped");
        });

        assertGuarantees(result, Guarantee.EXACTLY_ONCE, 2);
    }

    @Test
    @Tag("long")
    void eachReplyOfAWrongSagaShowsItsHarm() throws Exception {
        assertGuarantees(
                replay(new Form("commands", false, false, false), SagaInputIT::replyInTwoTopics), Guarantee.CHANGED, 2);
    }

    @Test
    @Tag("long")
    void aTestMayBeQuickerThanTheRelay() throws Exception {
        isRelayDue = false;

        assertGuarantees(
                replay(new Form("commands", true, true, false), SagaInputIT::replyInTwoTopics),
                Guarantee.EXACTLY_ONCE,
                2);
    }

    @Test
    @Tag("long")
    void aRelayMayWriteToTheTopicOfTheReplies() throws Exception {
        TestResult result = replay(new Form("events", true, true, false), (saga, db, cluster) -> {
            cluster.group("saga").awaitCommitted("events", 0, 1, LONG);
            isRelayDue = false;
            reply(saga, db, "events", "paid");
            cluster.group("saga").awaitCommitted("events", 0, 2, LONG);
            reply(saga, db, "shipments", "shipped");
            isRelayDue = true;
        });

        assertGuarantees(result, Guarantee.EXACTLY_ONCE, 2);
    }

    @Test
    @Tag("long")
    void aCommandThatAStubAnswersFindsTheRowOfItsCall() throws Exception {
        assertGuarantees(
                replay(new Form("events", false, true, true), (saga, db, cluster) -> awaitState(db, "paid")),
                Guarantee.EXACTLY_ONCE,
                1);
    }

    private static void assertGuarantees(TestResult result, Guarantee ofSaga, int bursts) {
        assertThat(result.obstacle()).isEmpty();
        String all = result.bursts().stream()
                .map(burst -> burst.input() + burst.guarantees().findings())
                .toList()
                .toString();
        assertThat(result.bursts()).extracting(BurstResult::input).as(all).hasSize(bursts);
        for (BurstResult burst : result.bursts()) {
            Target saga = new Target(Target.Kind.TABLE, "saga");
            assertThat(burst.guarantees().findings()).as(all).containsKey(saga);
            assertThat(burst.guarantees().of(saga)).as(all).isEqualTo(ofSaga);
            assertThat(burst.guarantees().findings().keySet())
                    .map(burst.guarantees()::of)
                    .as(all)
                    .isSubsetOf(ofSaga, Guarantee.AT_LEAST_ONCE);
        }
    }

    private static void replyInTwoTopics(SagaService saga, Connection db, Cluster cluster) throws Exception {
        reply(saga, db, "events", "paid");
        reply(saga, db, "shipments", "shipped");
    }

    private static void reply(SagaService saga, Connection db, String topic, String state) throws Exception {
        saga.send(topic, state);
        awaitState(db, state);
    }

    private static void awaitState(Connection db, String state) {
        await("the state " + state)
                .pollInterval(Duration.ofMillis(1))
                .atMost(LONG)
                .until(() -> sql(db, "select state from saga").contains(state));
    }

    private TestResult replay(Form form, Body body) throws Exception {
        String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";USER=shop;PASSWORD=shop";
        Cluster.Builder builder = Cluster.builder().brokers(1);
        List.of("events", "shipments", "commands").forEach(name -> builder.topic(name, topic -> topic.partitions(1)));
        // With demands, each burst gets its own faults.
        var demands = new ReplayRequest.Demands(Set.of(), false, Set.of(), Set.of(), true);
        try (Cluster cluster = builder.start();
                Connection db = DriverManager.getConnection(url);
                TestRecording recording = new TestReplays()
                        .record(new ReplayRequest(
                                "saga",
                                this,
                                List.of(cluster),
                                Optional.of(demands),
                                Map.of(),
                                List.of(),
                                Duration.ofSeconds(12)));
                TestedApplication application = TestedApplication.on(cluster)) {
            sql(db, SagaService.SCHEMA);
            AtomicReference<SagaService> own = new AtomicReference<>();
            application.startPipeline(instance -> Pipeline.of(() -> {
                boolean isReplay = own.get() != null;
                SagaService saga = new SagaService(
                        form, instance.bootstrapServers(), instance.jdbcUrl("db", url), () -> isReplay || isRelayDue);
                own.compareAndSet(null, saga);
                return saga;
            }));
            cluster.group("saga").awaitReading("events", LONG);
            SagaService saga = Objects.requireNonNull(own.get());
            saga.create();
            body.run(saga, db, cluster);
            return recording.result();
        }
    }
}
