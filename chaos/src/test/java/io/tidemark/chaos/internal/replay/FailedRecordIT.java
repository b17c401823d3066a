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
import io.tidemark.chaos.internal.replay.comparison.Guarantees.Finding;
import io.tidemark.chaos.internal.replay.report.BurstResult;
import io.tidemark.chaos.internal.replay.request.ReplayRequest;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Replays a test with an error of the database, after which the application polls on without a commit. */
@Isolated
@Tag("long")
@Timeout(600)
class FailedRecordIT {
    private static final String FAULT = "tidemark.replay.fault";

    /** The key of a record is a customer, and its value an order. */
    enum Form {
        DROPS(Guarantee.LOST),
        DROPS_AT_TWO_STATEMENTS(Guarantee.LOST, Guarantee.LOST),
        DROPS_AND_SLEEPS_BETWEEN_POLLS(Guarantee.LOST),
        DROPS_AND_KNOWS_ONE_CUSTOMER(Guarantee.NOT_SEEN),
        DROPS_AND_COMMITS_RARELY(Guarantee.NOT_SEEN),
        DROPS_ONE_OF_TWO_RECORDS(Guarantee.LOST),
        KEEPS_ALL,
        KEEPS_BY_CUSTOMER,
        KEEPS_BY_ORDER,
        KEEPS_BY_ORDER_WITHOUT_A_NUMBER,
        KEEPS_AND_KNOWS_ONE_CUSTOMER(Guarantee.NOT_SEEN);

        final List<Guarantee> findings;

        Form(Guarantee... findings) {
            this.findings = List.of(findings);
        }

        String idOf(ConsumerRecord<String, String> order) {
            return switch (this) {
                case KEEPS_ALL -> Long.toString(order.offset());
                case KEEPS_BY_ORDER, KEEPS_BY_ORDER_WITHOUT_A_NUMBER -> order.value();
                default -> order.key();
            };
        }

        List<ProducerRecord<String, String>> input() {
            ProducerRecord<String, String> first =
                    new ProducerRecord<>("orders", "ann", this == KEEPS_BY_ORDER_WITHOUT_A_NUMBER ? "lamp" : "order-1");
            return this == DROPS_ONE_OF_TWO_RECORDS
                    ? List.of(first, new ProducerRecord<>("orders", "bob", "order-7"))
                    : List.of(first);
        }

        boolean knowsOneCustomer() {
            return this == DROPS_AND_KNOWS_ONE_CUSTOMER || this == KEEPS_AND_KNOWS_ONE_CUSTOMER;
        }
    }

    @BeforeAll
    static void tryOnlyErrors() {
        System.setProperty(FAULT, "an error of");
    }

    @AfterAll
    static void tryAllFaults() {
        System.clearProperty(FAULT);
    }

    @ParameterizedTest
    @EnumSource
    void recordIsLostOnlyIfTheNextOneCommitsPastIt(Form form) throws Exception {
        BurstResult burst = replay(form);

        assertThat(burst.trials()).isNotEmpty().allMatch(trial -> trial.wasInjected());
        assertThat(burst.guarantees().findings().get(new Target(Target.Kind.TABLE, "payment")))
                .filteredOn(finding -> !finding.trial().isEmpty())
                .extracting(Finding::guarantee)
                .isEqualTo(form.findings);
    }

    private BurstResult replay(Form form) throws Exception {
        String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";USER=shop;PASSWORD=shop";
        try (Cluster cluster = Cluster.builder()
                        .brokers(1)
                        .topic("orders", topic -> topic.partitions(1))
                        .start();
                Connection db = DriverManager.getConnection(url);
                TestRecording recording = new TestReplays()
                        .record(new ReplayRequest(
                                form.name(),
                                this,
                                List.of(cluster),
                                Optional.empty(),
                                Map.of(),
                                List.of(),
                                Duration.ofSeconds(12)));
                TestedApplication application = TestedApplication.on(cluster)) {
            sql(db, "create table payment(order_id varchar primary key, customer varchar)");
            if (form.knowsOneCustomer()) {
                sql(db, "alter table payment add check (customer = 'ann')");
            }
            application.startPipeline(instance ->
                    Pipeline.of(() -> new Payments(form, instance.bootstrapServers(), instance.jdbcUrl("db", url))));
            // It lingers until the flush, so that the records are one burst.
            Producer<String, String> producer =
                    cluster.clients().producer(String.class, String.class, Map.of("linger.ms", "10000"));
            form.input().forEach(producer::send);
            producer.flush();
            await("the payments")
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> paymentsIn(db) == form.input().size());
            List<BurstResult> bursts = recording.result().bursts();
            assertThat(bursts).hasSize(1);
            return bursts.get(0);
        }
    }

    private static int paymentsIn(Connection db) throws SQLException {
        try (Statement statement = db.createStatement();
                ResultSet rows = statement.executeQuery("select count(*) from payment")) {
            return rows.next() ? rows.getInt(1) : 0;
        }
    }

    /** Writes its pending orders whenever a poll has brought a new one. */
    private static final class Payments implements AutoCloseable {
        private final Form form;
        private final String url;
        private final Map<String, ConsumerRecord<String, String>> pending = new LinkedHashMap<>();
        private final CountDownLatch closed = new CountDownLatch(1);
        private final Thread thread;

        Payments(Form form, String servers, String url) {
            this.form = form;
            this.url = url;
            this.thread = new Thread(() -> run(servers), "payments");
            thread.start();
        }

        private void run(String servers) {
            Map<String, Object> config = Map.of(
                    "bootstrap.servers",
                    servers,
                    "group.id",
                    "shop",
                    "auto.offset.reset",
                    "earliest",
                    "enable.auto.commit",
                    false);
            try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
                consumer.subscribe(List.of("orders"));
                while (closed.getCount() > 0) {
                    if (pay(consumer.poll(Duration.ofMillis(300))) && form != Form.DROPS_AND_COMMITS_RARELY) {
                        consumer.commitSync();
                    }
                    for (int second = 0; second < 7 && form == Form.DROPS_AND_SLEEPS_BETWEEN_POLLS; second++) {
                        if (closed.await(1, TimeUnit.SECONDS)) {
                            return;
                        }
                    }
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private boolean pay(ConsumerRecords<String, String> orders) {
            if (orders.isEmpty()) {
                return false;
            }
            if (form.name().startsWith("DROPS")) {
                pending.clear();
            }
            orders.forEach(order -> pending.put(form.idOf(order), order));
            try (Connection db = DriverManager.getConnection(url)) {
                if (form == Form.DROPS_AT_TWO_STATEMENTS) {
                    sql(db, "select count(*) from payment");
                }
                for (ConsumerRecord<String, String> order : pending.values()) {
                    sql(db, "merge into payment values (?, ?)", order.value(), order.key());
                }
                pending.clear();
                return true;
            } catch (SQLException e) {
                return false;
            }
        }

        @Override
        public void close() throws InterruptedException {
            closed.countDown();
            thread.join();
        }
    }
}
