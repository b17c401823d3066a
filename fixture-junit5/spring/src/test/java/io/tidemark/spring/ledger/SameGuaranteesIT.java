package io.tidemark.spring.ledger;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static io.tidemark.chaos.internal.engine.result.Guarantee.AT_LEAST_ONCE;
import static io.tidemark.chaos.internal.engine.result.Guarantee.CHANGED;
import static io.tidemark.chaos.internal.engine.result.Guarantee.DEAD_LETTER;
import static io.tidemark.chaos.internal.engine.result.Guarantee.EXACTLY_ONCE;
import static io.tidemark.chaos.internal.engine.result.Guarantee.LOST;
import static io.tidemark.chaos.internal.engine.result.Guarantee.NOT_SEEN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.chaos.internal.engine.result.Guarantee;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Replay;
import io.tidemark.junit5.Topic;
import io.tidemark.requests.FaultKind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.jdbc.Sql;

/**
 * Replays each of the {@link Shops} with all faults, and expects its true guarantees. A second run uses virtual threads, and has the
 * trials in reverse order. The reports of a test that fails stay in its temporary folder.
 */
@Isolated
@Tag("long")
@Timeout(1_800)
class SameGuaranteesIT {
    private static final Duration PATIENCE = Duration.ofSeconds(9);
    private static final String MANUAL = "spring.kafka.listener.ack-mode=manual";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path reports;

    @KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "bills"), @Topic(name = "orders-dlt")})
    @DirtiesContext
    abstract static class OneOrder {
        @Test
        @Replay(atLeastOnce = "bills", deadLetters = true)
        @Sql(
                statements = {
                    "create table payment(order_id varchar primary key)",
                    "create table purchase(order_id varchar primary key, status varchar)",
                    "create table outbox(order_id varchar primary key, sent boolean default false)",
                    "create table account(name varchar primary key, balance int) as values ('shop', 0)",
                    "create table job_lock(name varchar primary key, held_until timestamp) as values ('relay', localtimestamp)"
                })
        void processes(Cluster cluster, @Autowired JdbcTemplate jdbc) {
            cluster.clients().producer(String.class, String.class).send(new ProducerRecord<>("orders", "order-1"));

            assertThat(cluster.group("shop")).eventually().hasCommitted("orders", 0, 1);
            await("all bills are sent")
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> jdbc.queryForList("select * from outbox where not sent")
                            .isEmpty());
        }
    }

    @SpringBootTest(classes = Shops.RecoveryOnBootsScheduler.class)
    static class RecoveryOnBootsScheduler extends OneOrder {}

    @Test
    void jobOnBootsSchedulerFinishesAnOpenOrder() throws IOException {
        assertGuarantees(RecoveryOnBootsScheduler.class, PATIENCE, Map.of("purchase", EXACTLY_ONCE));
    }

    @SpringBootTest(classes = Shops.RecoveryOnOwnScheduler.class)
    static class RecoveryOnOwnScheduler extends OneOrder {}

    @Test
    void jobOnASchedulerThatIsNoBeanFinishesAnOpenOrder() throws IOException {
        assertGuarantees(RecoveryOnOwnScheduler.class, PATIENCE, Map.of("purchase", EXACTLY_ONCE));
    }

    @SpringBootTest(classes = Shops.WithoutRecovery.class)
    static class WithoutRecovery extends OneOrder {}

    @Test
    void orderThatNoJobFinishesIsChanged() throws IOException {
        assertGuarantees(WithoutRecovery.class, PATIENCE, Map.of("purchase", CHANGED));
    }

    @SpringBootTest(classes = Shops.RetryThatGivesUp.class, properties = MANUAL)
    static class RetryThatGivesUp extends OneOrder {}

    @Test
    void retryThatGivesUpOnBootsExecutorLoses() throws IOException {
        assertGuarantees(RetryThatGivesUp.class, PATIENCE, Map.of("payment", LOST));
    }

    @SpringBootTest(classes = Shops.DroppingListener.class, properties = MANUAL)
    static class DroppingListener extends OneOrder {}

    @Test
    void listenerThatDropsAFailedOrderLoses() throws IOException {
        assertGuarantees(DroppingListener.class, PATIENCE, Map.of("payment", LOST));
    }

    @SpringBootTest(classes = Shops.KeepingListener.class, properties = MANUAL)
    static class KeepingListener extends OneOrder {}

    @Test
    void listenerThatKeepsAFailedOrderPaysExactlyOnce() throws IOException {
        assertGuarantees(KeepingListener.class, PATIENCE, Map.of("payment", EXACTLY_ONCE));
    }

    @SpringBootTest(classes = Shops.DefaultHandler.class)
    static class DefaultHandler extends OneOrder {}

    @Test
    void defaultErrorHandlerLoses() throws IOException {
        assertGuarantees(DefaultHandler.class, PATIENCE, Map.of("payment", LOST));
    }

    @SpringBootTest(classes = Shops.DeadLetters.class)
    static class DeadLetters extends OneOrder {}

    @Test
    void orderInADeadLetterTopicIsNotLost() throws IOException {
        assertGuarantees(DeadLetters.class, PATIENCE, Map.of("payment", DEAD_LETTER, "orders-dlt", DEAD_LETTER));
    }

    @SpringBootTest(classes = Shops.LockedRelay.class)
    static class LockedRelay extends OneOrder {}

    /** The application is right, but no replay lasts until its lock expires. The lock itself keeps changing without input, so it is noise. */
    @Test
    void relayBehindALockOfTenMinutesIsNotSeenAndItsRowIsNamed() throws IOException {
        List<ShopReplay> runs = assertGuarantees(
                LockedRelay.class, PATIENCE, Map.of("outbox", NOT_SEEN, "bills", NOT_SEEN, "job_lock", NOT_SEEN));

        assertThat(runs)
                .allSatisfy(
                        run -> assertThat(run.text())
                                .contains("table job_lock NOT SEEN: it keeps changing without input")
                                .containsPattern(
                                        "topic bills NOT SEEN: .*In table outbox, sent is FALSE .*a lock or a timer may still release it"));
    }

    @SpringBootTest(classes = Shops.DoubledBalance.class)
    static class DoubledBalance extends OneOrder {}

    /** A result names a wait that has reached the patience. Here that is so long that no brief wait on a busy machine reaches it. */
    @Test
    void doubledBalanceBesideAPollerIsChangedWithoutTheWholePatience() throws IOException {
        List<ShopReplay> runs = assertGuarantees(
                DoubledBalance.class,
                Duration.ofSeconds(30),
                Map.of("account", CHANGED, "outbox", EXACTLY_ONCE, "bills", AT_LEAST_ONCE));

        assertThat(runs)
                .allSatisfy(run -> assertThat(run.text())
                        .contains("balance is 60 instead of 30")
                        .doesNotContain("Tidemark has waited"));
    }

    private List<ShopReplay> assertGuarantees(Class<?> test, Duration patience, Map<String, Guarantee> truth)
            throws IOException {
        ShopReplay usual = ShopReplay.of(test, patience, reports.resolve("usual"));
        List<ShopReplay> runs = new ArrayList<>(List.of(usual));
        ShopReplay reversed = usual.reversedOnVirtualThreads(test, patience, reports.resolve("reversed"));
        assertOppositeOrders(usual.trials(), reversed.trials());
        runs.add(reversed);

        boolean isAllowed = Collections.max(truth.values()).compareTo(DEAD_LETTER) <= 0;
        assertThat(runs).allSatisfy(run -> {
            assertThat(run.guarantees()).as("%s", run.text()).isEqualTo(truth);
            assertThat(run.hasPassed())
                    .as("the strict test passes: %s", run.text())
                    .isEqualTo(isAllowed);
        });
        return runs;
    }

    /**
     * Checks that the trials of each kind have come in the opposite order. It compares those that both runs have, because a busy machine
     * can add some, as for an application that buffers.
     */
    private static void assertOppositeOrders(List<String> usual, List<String> reversed) {
        List<String> first = usual.stream().filter(reversed::contains).toList();
        List<String> second = new ArrayList<>(reversed);
        second.retainAll(usual);
        int kinds = 0;
        for (int from = 0; from < second.size(); kinds++) {
            int to = Math.max(from, first.indexOf(second.get(from))) + 1;
            Collections.reverse(second.subList(from, to));
            from = to;
        }
        assertThat(second).hasSizeGreaterThan(10).isEqualTo(first);
        assertThat(kinds).isLessThanOrEqualTo(FaultKind.values().length);
    }
}
