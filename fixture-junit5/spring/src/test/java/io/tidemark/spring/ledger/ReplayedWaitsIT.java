package io.tidemark.spring.ledger;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.tidemark.Cluster;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Replay;
import io.tidemark.junit5.Topic;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.jdbc.Sql;
import org.springframework.transaction.annotation.Transactional;

/** Replays Spring applications that drop records or have timers. Each test names the faults that it needs in a system property. */
@Isolated
@Tag("long")
@Timeout(900)
class ReplayedWaitsIT {
    private static String failureOf(Class<?> test, String setting, String value) {
        System.setProperty("tidemark.replay." + setting, value);
        try {
            return EngineTestKit.engine("junit-jupiter")
                    .selectors(selectClass(test))
                    .execute()
                    .allEvents()
                    .failed()
                    .stream()
                    .flatMap(event -> event.getRequiredPayload(TestExecutionResult.class).getThrowable().stream())
                    .map(failure -> failure.getMessage().replaceAll("\n {7}", " "))
                    .collect(Collectors.joining());
        } finally {
            System.clearProperty("tidemark.replay." + setting);
        }
    }

    @KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "bills")})
    @DirtiesContext
    abstract static class OneOrder {
        @Test
        @Replay(atLeastOnce = "bills")
        @Sql(
                statements = {
                    "create table payment(order_id varchar primary key)",
                    "create table outbox(order_id varchar primary key, leased_until timestamp)"
                })
        void pays(Cluster cluster) {
            cluster.clients().producer(String.class, String.class).send(new ProducerRecord<>("orders", "order-1"));
            assertThat(cluster.group("shop")).eventually().hasCommitted("orders", 0, 1);
        }
    }

    /** Acknowledges only after a success, and keeps or forgets what has failed. */
    @EnableAutoConfiguration
    static class Acknowledging {
        private final Deque<String> orders = new ArrayDeque<>();

        @Autowired
        JdbcTemplate jdbc;

        @Value("${keeps}")
        boolean keeps;

        @KafkaListener(topics = "orders", groupId = "shop")
        void pay(String order, Acknowledgment done) {
            orders.add(order);
            try {
                for (; !orders.isEmpty(); orders.remove()) {
                    jdbc.update("merge into payment values (?)", orders.peek());
                }
                done.acknowledge();
            } catch (DataAccessException e) {
                orders.removeIf(failed -> !keeps);
            }
        }
    }

    @SpringBootTest(
            classes = Acknowledging.class,
            properties = {"spring.kafka.listener.ack-mode=manual", "keeps=false"})
    static class Drops extends OneOrder {}

    @SpringBootTest(
            classes = Acknowledging.class,
            properties = {"spring.kafka.listener.ack-mode=manual", "keeps=true"})
    static class Keeps extends OneOrder {}

    @SpringBootTest(
            classes = Acknowledging.class,
            properties = {
                "spring.kafka.listener.ack-mode=manual",
                "spring.kafka.listener.auto-startup=false",
                "keeps=true"
            })
    static class StartedByTheTest extends OneOrder {
        @BeforeEach
        void startListener(@Autowired KafkaListenerEndpointRegistry listeners) {
            listeners.getListenerContainers().forEach(MessageListenerContainer::start);
        }
    }

    @Test
    void listenerThatTheTestStartsRunsInEachInstance() {
        assertThat(failureOf(StartedByTheTest.class, "fault", "crash after MERGE payment"))
                .contains("1 record to orders, 1 fault")
                .doesNotContain("not replayed", "LOST");
    }

    @Test
    void recordThatTheNextOneCommitsPastIsLost() {
        assertThat(failureOf(Drops.class, "fault", "an error of"))
                .contains("table payment LOST: ", "the next record commits past it");
    }

    @Test
    void recordThatIsRetriedWithTheNextOneIsNotLost() {
        assertThat(failureOf(Keeps.class, "fault", "an error of"))
                .contains("1 fault", "NOT SEEN: only the fault that tidemark.replay.fault names")
                .doesNotContain("LOST", "until a restart");
    }

    @Test
    void replayThatRunsOutOfTimeIsNotGreen() {
        assertThat(failureOf(Keeps.class, "limit.seconds", "1")).contains("the replays have used their 1 s");
    }

    /** Gives an order up after three attempts. The thread that makes them belongs to no instance. */
    @EnableAutoConfiguration
    static class RetryingElsewhere {
        private static ScheduledExecutorService retries;

        @Autowired
        JdbcTemplate jdbc;

        @KafkaListener(topics = "orders", groupId = "shop")
        void pay(String order, Acknowledgment done) {
            attempt(order, done, 1);
        }

        private void attempt(String order, Acknowledgment done, int number) {
            try {
                jdbc.update("merge into payment values (?)", order);
            } catch (DataAccessException e) {
                if (number < 3) {
                    Future<?> _ = retries.schedule(() -> attempt(order, done, number + 1), 2, TimeUnit.SECONDS);
                    return;
                }
            }
            done.acknowledge();
        }
    }

    @SpringBootTest(classes = RetryingElsewhere.class, properties = "spring.kafka.listener.ack-mode=manual")
    static class StaticPool extends OneOrder {}

    @Test
    void outageOutlastsTheRetriesInAPoolOfAnyName() {
        var pool = new ScheduledThreadPoolExecutor(1, task -> new Thread(task, "billing-retry"));
        pool.prestartCoreThread();
        RetryingElsewhere.retries = pool;
        try {
            assertThat(failureOf(StaticPool.class, "fault", "an outage"))
                    .contains("table payment LOST: ")
                    .doesNotContain("the next record commits past it");
        } finally {
            pool.shutdownNow();
        }
    }

    @EnableAutoConfiguration
    @EnableScheduling
    @Import(ReplayedContextIT.EndlessRetries.class)
    static class Outbox {
        @Autowired
        JdbcTemplate jdbc;

        @Autowired
        KafkaTemplate<String, String> kafka;

        @Value("${lease:0}")
        int leaseSeconds;

        @Value("${deletes-first:false}")
        boolean deletesFirst;

        @KafkaListener(topics = "orders", groupId = "shop")
        @Transactional
        void pay(String order) {
            jdbc.update("merge into payment values (?)", order);
            jdbc.update("merge into outbox(order_id) values (?)", order);
        }

        @Scheduled(initialDelayString = "${period:50000}", fixedDelayString = "${period:50000}")
        void relay() {
            for (String order : jdbc.queryForList(
                    "select order_id from outbox where leased_until is null or leased_until < now()", String.class)) {
                if (deletesFirst) {
                    jdbc.update("delete from outbox");
                } else if (leaseSeconds > 0) {
                    jdbc.update("update outbox set leased_until = dateadd(second, ?, now())", leaseSeconds);
                }
                kafka.send("bills", order).join();
                jdbc.update("delete from outbox");
            }
        }
    }

    @SpringBootTest(classes = Outbox.class)
    static class SlowRelay extends OneOrder {}

    @SpringBootTest(classes = Outbox.class, properties = "deletes-first=true")
    static class LosingRelay extends OneOrder {}

    @SpringBootTest(
            classes = Outbox.class,
            properties = {"lease=3600", "period=2000"})
    static class LongLease extends OneOrder {}

    @ParameterizedTest
    @ValueSource(strings = {"true", "false"})
    void relayThatTheTestDoesNotWaitForGetsItsGuaranteeWithAndWithoutPruning(String prunes) {
        assertThat(failureOf(SlowRelay.class, "prune", prunes)).isEmpty();
    }

    @Test
    void relayThatDeletesBeforeItSendsLoses() {
        assertThat(failureOf(LosingRelay.class, "fault", "a failed PRODUCE")).containsPattern("topic bills +LOST");
    }

    @Test
    void leaseThatOutlastsThePatienceProvesNoLoss() {
        assertThat(failureOf(LongLease.class, "fault", "a failed PRODUCE"))
                .contains("a lease, a lock or a timer may still release it")
                .doesNotContain("LOST", "CHANGED");
    }

    @EnableAutoConfiguration
    @EnableScheduling
    @Import(ReplayedContextIT.EndlessRetries.class)
    static class Counting {
        private final AtomicInteger paid = new AtomicInteger();

        @Autowired
        JdbcTemplate jdbc;

        @Autowired
        KafkaTemplate<String, String> kafka;

        @KafkaListener(topics = "orders", groupId = "shop")
        void pay(String order) {
            jdbc.update("merge into payment values (?)", order);
            paid.incrementAndGet();
        }

        @Scheduled(fixedDelay = 50_000)
        void publishMetric() {
            if (paid.getAndSet(0) > 0) {
                kafka.send("bills", "busy").join();
            }
        }
    }

    @SpringBootTest(classes = Counting.class)
    static class Metric extends OneOrder {}

    @Test
    void metricThatASlowTimerSendsAfterTheTestIsADoubt() {
        assertThat(failureOf(Metric.class, "fault", "crash after offset commit"))
                .contains("A record to bills may be lost", "This is a doubt")
                .endsWith("say so in @Replay: ignoring = \"bills\"");
    }
}
