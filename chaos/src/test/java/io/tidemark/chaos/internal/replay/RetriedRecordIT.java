package io.tidemark.chaos.internal.replay;

import static io.tidemark.chaos.internal.replay.SagaService.sql;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.chaos.exactlyonce.TestedApplication;
import io.tidemark.chaos.internal.engine.result.Guarantee;
import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.chaos.internal.frameworks.TestReplays;
import io.tidemark.chaos.internal.replay.comparison.Guarantees.Finding;
import io.tidemark.chaos.internal.replay.request.ReplayRequest;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** Replays an application that seeks back to a record until its attempts are used up, and inserts a row in each. */
@Isolated
@Tag("long")
@Timeout(600)
class RetriedRecordIT {
    private static final String FAULT = "tidemark.replay.fault";

    @BeforeAll
    static void tryOnlyErrors() {
        System.setProperty(FAULT, "an error of");
    }

    @AfterAll
    static void tryAllFaults() {
        System.clearProperty(FAULT);
    }

    @Test
    void attemptThatAnErrorUsesUpIsOnlyADoubt() throws Exception {
        assertThat(replay("refused")).singleElement().matches(Finding::onlyReports);
    }

    @Test
    void rowOfOneOfTwoEqualRecordsIsLostBesideARetriedOne() throws Exception {
        assertThat(replay("paid", "paid", "refused"))
                .extracting(Finding::guarantee)
                .containsExactly(Guarantee.LOST);
    }

    private List<Finding> replay(String... orders) throws Exception {
        String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";USER=shop;PASSWORD=shop";
        try (Cluster cluster = Cluster.builder()
                        .brokers(1)
                        .topic("orders", topic -> topic.partitions(1))
                        .start();
                Connection db = DriverManager.getConnection(url);
                TestRecording recording = new TestReplays()
                        .record(new ReplayRequest(
                                orders[0],
                                this,
                                List.of(cluster),
                                Optional.empty(),
                                Map.of(),
                                List.of(),
                                Duration.ofSeconds(6)));
                TestedApplication application = TestedApplication.on(cluster)) {
            sql(db, "create table attempt(id identity primary key, order_id varchar)");
            application.startPipeline(
                    instance -> Pipeline.of(() -> new Shop(instance.bootstrapServers(), instance.jdbcUrl("db", url))));
            Producer<String, String> producer =
                    cluster.clients().producer(String.class, String.class, Map.of("linger.ms", "60000"));
            List.of(orders).forEach(order -> producer.send(new ProducerRecord<>("orders", order)));
            producer.flush();
            cluster.group("shop").awaitCommitted("orders", 0, orders.length, Duration.ofSeconds(60));
            return recording
                    .result()
                    .bursts()
                    .get(0)
                    .guarantees()
                    .findings()
                    .get(new Target(Target.Kind.TABLE, "attempt"))
                    .stream()
                    .filter(finding -> !finding.trial().isEmpty())
                    .toList();
        }
    }

    /** Tries the order {@code refused} three times, and each other one once. */
    private static final class Shop implements AutoCloseable {
        private final Thread thread;
        private volatile boolean isClosed;

        Shop(String servers, String url) {
            this.thread = new Thread(() -> run(servers, url), "shop");
            thread.start();
        }

        private void run(String servers, String url) {
            Map<String, Object> config = Map.of(
                    "bootstrap.servers",
                    servers,
                    "group.id",
                    "shop",
                    "auto.offset.reset",
                    "earliest",
                    "max.poll.records",
                    1,
                    "enable.auto.commit",
                    false);
            try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
                consumer.subscribe(List.of("orders"));
                int attempts = 0;
                while (!isClosed) {
                    for (ConsumerRecord<String, String> order : consumer.poll(Duration.ofMillis(100))) {
                        insert(url, order.value());
                        if (order.value().equals("refused") && ++attempts < 3) {
                            consumer.seek(new TopicPartition(order.topic(), order.partition()), order.offset());
                        } else {
                            consumer.commitSync();
                        }
                    }
                }
            }
        }

        private static void insert(String url, String order) {
            try (Connection db = DriverManager.getConnection(url)) {
                sql(db, "insert into attempt(order_id) values (?)", order);
            } catch (SQLException ignored) {
                // The attempt counts all the same.
            }
        }

        @Override
        public void close() throws InterruptedException {
            isClosed = true;
            thread.join();
        }
    }
}
