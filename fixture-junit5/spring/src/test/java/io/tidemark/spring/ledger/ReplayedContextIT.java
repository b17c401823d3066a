package io.tidemark.spring.ledger;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.tidemark.Cluster;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Replay;
import io.tidemark.junit5.Topic;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Produced;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.EnableKafkaStreams;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.KafkaStreamsConfiguration;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.jdbc.Sql;
import org.springframework.util.backoff.FixedBackOff;

/** Replays tests of Spring Boot applications with a database. */
@Timeout(1_200)
class ReplayedContextIT {
    private static final String QUICK_REBALANCES = "spring.kafka.consumer.heartbeat-interval=200ms";
    private static final String PAY_ONCE = "merge into payment(order_id) key(order_id) values (?)";

    private static Events run(Class<?> testClass) {
        return EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(testClass))
                .execute()
                .allEvents();
    }

    private static List<Throwable> failuresOf(Events events) {
        return events.failed().stream()
                .flatMap(event -> event.getRequiredPayload(TestExecutionResult.class).getThrowable().stream())
                .toList();
    }

    private static void awaitRows(JdbcTemplate jdbc, String query, String... rows) {
        await(query)
                .atMost(Duration.ofSeconds(60))
                .untilAsserted(
                        () -> assertThat(jdbc.queryForList(query, String.class)).containsExactly(rows));
    }

    static class EndlessRetries {
        @Bean
        DefaultErrorHandler errorHandler() {
            return new DefaultErrorHandler(new FixedBackOff(100, FixedBackOff.UNLIMITED_ATTEMPTS));
        }
    }

    @EnableAutoConfiguration
    @Import(EndlessRetries.class)
    static class Payments {
        static final AtomicInteger INSTANCES = new AtomicInteger();

        private final JdbcTemplate jdbc;

        Payments(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
            INSTANCES.incrementAndGet();
        }

        @KafkaListener(topics = "orders", groupId = "shop")
        void pay(String order) {
            jdbc.update(PAY_ONCE, order);
        }
    }

    @SpringBootTest(classes = Payments.class, properties = QUICK_REBALANCES)
    @KafkaCluster(topics = @Topic(name = "orders"))
    @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
    @DirtiesContext
    static class Correct {
        private static final String PAYMENTS = "select id || ' ' || order_id from payment order by id";

        @Autowired
        KafkaTemplate<String, String> kafka;

        @Autowired
        JdbcTemplate jdbc;

        @Test
        @Order(1)
        @Replay
        @Sql(statements = "create table payment(id identity, order_id varchar unique)")
        void pays() {
            kafka.send("orders", "order-1");
            awaitRows(jdbc, PAYMENTS, "1 order-1");
        }

        /** The id of the second payment shows where the sequence stands. */
        @Test
        @Order(2)
        void laterTestFindsAllAsItWasLeft(Cluster cluster) {
            assertThat(jdbc.queryForList(PAYMENTS, String.class)).containsExactly("1 order-1");
            assertThat(cluster.topic("orders")).hasValues("order-1");

            kafka.send("orders", "order-2");

            awaitRows(jdbc, PAYMENTS, "1 order-1", "2 order-2");
        }
    }

    @Test
    @Tag("slow")
    void aCorrectApplicationPassesAndItsCachedContextGoesOn() {
        Payments.INSTANCES.set(0);

        Events events = run(Correct.class);

        assertThat(failuresOf(events)).isEmpty();
        assertThat(events.succeeded().filter(event -> event.getTestDescriptor().isTest()))
                .hasSize(2);
        assertThat(Payments.INSTANCES).as("one for each replay").hasValueGreaterThan(10);
    }

    @EnableAutoConfiguration
    @Import(EndlessRetries.class)
    static class NewSchemaAtEachStart {
        private final JdbcTemplate jdbc;

        NewSchemaAtEachStart(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
            jdbc.execute("drop table if exists payment");
            jdbc.execute("create table payment(order_id varchar primary key)");
        }

        @KafkaListener(topics = "orders", groupId = "shop")
        void pay(String order) {
            jdbc.update(PAY_ONCE, order);
        }
    }

    @SpringBootTest(classes = NewSchemaAtEachStart.class, properties = QUICK_REBALANCES)
    @KafkaCluster(topics = @Topic(name = "orders"))
    @DirtiesContext
    static class DroppedTable {
        @Autowired
        JdbcTemplate jdbc;

        @Test
        @Replay
        void pays(@Autowired KafkaTemplate<String, String> kafka) {
            jdbc.execute("create index made_by_the_test on payment(order_id desc)");
            kafka.send("orders", "order-1");
            awaitRows(jdbc, "select order_id from payment", "order-1");
        }

        /** An undo restores rows, so only the index shows that the table is still the test's. */
        @AfterEach
        void tableIsAsTheTestHasLeftIt() {
            assertThat(jdbc.queryForList("select order_id from payment", String.class))
                    .containsExactly("order-1");
            assertThat(jdbc.queryForList("select index_name from information_schema.indexes", String.class))
                    .contains("MADE_BY_THE_TEST");
        }
    }

    @Test
    @Tag("slow")
    void anApplicationThatDropsATableAtItsStartIsRefusedAndTheTableStays() {
        assertThat(failuresOf(run(DroppedTable.class))).singleElement().satisfies(failure -> {
            assertThat(failure).hasMessageContainingAll("not replayed", "its application drops tables");
            assertThat(failure.getSuppressed()).isEmpty();
        });
    }

    /** Adds the current price to an account, also for an order that is delivered again. */
    @EnableAutoConfiguration
    @Import(EndlessRetries.class)
    static class Account {
        private final JdbcTemplate jdbc;

        Account(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @KafkaListener(topics = "orders", groupId = "shop")
        void charge(String order) {
            jdbc.update("update account set balance = balance + (select max(price) from tariff)");
        }
    }

    @SpringBootTest(classes = Account.class, properties = QUICK_REBALANCES)
    @KafkaCluster(topics = @Topic(name = "orders"))
    @DirtiesContext
    static class TwoBursts {
        @Autowired
        KafkaTemplate<String, String> kafka;

        @Autowired
        JdbcTemplate jdbc;

        @Test
        @Replay
        @Sql(
                statements = {
                    "create table account(name varchar primary key, balance int) as values ('shop', 0)",
                    "create table tariff(price int primary key) as values (30)"
                })
        void charges(Cluster cluster) {
            kafka.send("orders", "order-1");
            assertThat(cluster.group("shop")).eventually().hasCommitted("orders", 0, 1);

            jdbc.update("insert into tariff values (100)");
            kafka.send("orders", "order-2");
            awaitRows(jdbc, "select balance from account", "130");
        }

        @AfterEach
        void databaseIsAsTheTestHasLeftIt() {
            assertThat(jdbc.queryForList("select balance from account", Integer.class))
                    .containsExactly(130);
            assertThat(jdbc.queryForList("select price from tariff", Integer.class))
                    .containsExactlyInAnyOrder(30, 100);
        }
    }

    @Test
    @Tag("long")
    void eachBurstOfAWrongApplicationIsReplayedFromItsOwnState() {
        assertThat(failuresOf(run(TwoBursts.class))).singleElement().satisfies(failure -> {
            assertThat(failure.getMessage())
                    .containsSubsequence(
                            "TwoBursts.charges: 1 record to orders",
                            "TwoBursts.charges: 1 record to orders",
                            "table account CHANGED: balance is 60 instead of 30",
                            "Relied on: the test itself has changed table tariff")
                    .doesNotContain("NOT SEEN", "not replayed");
            assertThat(failure.getSuppressed()).noneMatch(AssertionError.class::isInstance);
        });
    }

    /** Passes each order on to a topic that it reads itself. */
    @EnableAutoConfiguration
    @Import(EndlessRetries.class)
    static class TwoStages {
        private final KafkaTemplate<String, String> kafka;
        private final JdbcTemplate jdbc;

        TwoStages(KafkaTemplate<String, String> kafka, JdbcTemplate jdbc) {
            this.kafka = kafka;
            this.jdbc = jdbc;
        }

        @KafkaListener(topics = "orders", groupId = "checks")
        void check(String order) {
            kafka.send("checked", order + " is checked").join();
        }

        @KafkaListener(topics = "checked", groupId = "payments")
        void pay(String order) {
            jdbc.update(PAY_ONCE, order);
        }
    }

    @SpringBootTest(classes = TwoStages.class, properties = QUICK_REBALANCES)
    @KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "checked")})
    @DirtiesContext
    static class SharedTemplate {
        @Test
        @Replay
        @Sql(statements = "create table payment(id identity, order_id varchar unique)")
        void pays(@Autowired KafkaTemplate<String, String> kafka, @Autowired JdbcTemplate jdbc) {
            kafka.send("orders", "order-1");
            awaitRows(jdbc, "select order_id from payment", "order-1 is checked");
        }
    }

    @Test
    @Tag("long")
    void whatTheApplicationSendsWithTheSameTemplateIsNoInput() {
        assertThat(failuresOf(run(SharedTemplate.class)))
                .singleElement()
                .satisfies(failure -> assertThat(failure)
                        .hasMessageContainingAll(
                                "SharedTemplate.pays: 1 record to orders, ",
                                "table payment  exactly once",
                                "topic checked  at least once")
                        .hasMessageNotContainingAny("to checked, ", "NOT SEEN", "not replayed")
                        .hasMessageEndingWith("atLeastOnce = \"checked\""));
    }

    /** Counts the orders of each customer in a store, in a folder that it names itself. */
    @EnableAutoConfiguration
    @EnableKafkaStreams
    static class Counts {
        static volatile Path state;

        @Bean
        KafkaStreamsConfiguration defaultKafkaStreamsConfig(
                @Value("${spring.kafka.bootstrap-servers}") String servers) {
            return new KafkaStreamsConfiguration(Map.of(
                    "application.id", "counts",
                    "bootstrap.servers", servers,
                    "state.dir", state.toString(),
                    "heartbeat.interval.ms", "200",
                    "processing.guarantee", "exactly_once_v2"));
        }

        @Bean
        KStream<String, String> orders(StreamsBuilder builder) {
            KStream<String, String> orders = builder.stream("orders", Consumed.with(Serdes.String(), Serdes.String()));
            orders.groupByKey()
                    .count()
                    .toStream()
                    .mapValues(count -> Long.toString(count))
                    .to("counts", Produced.with(Serdes.String(), Serdes.String()));
            return orders;
        }
    }

    @SpringBootTest(classes = Counts.class)
    @KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "counts")})
    @DirtiesContext
    static class OwnStateFolder {
        @Test
        @Replay
        void counts(Cluster cluster, @Autowired KafkaTemplate<String, String> kafka) {
            kafka.send("orders", "customer-1", "order-1");
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> !cluster.topic("counts").readCommittedRecords().isEmpty());
        }
    }

    @Test
    @Tag("long")
    void kafkaStreamsDoesNotFindTheStateOfTheTest(@TempDir Path state) {
        Counts.state = state;

        assertThat(failuresOf(run(OwnStateFolder.class))).isEmpty();
    }
}
