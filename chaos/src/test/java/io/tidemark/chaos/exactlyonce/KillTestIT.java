package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.Application.Body;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that {@link KillTest} finds exactly the kills after which an application loses or repeats records. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(900)
class KillTestIT {
    private static final int ORDERS = 2;
    /** With this session timeout, a killed member would hold its partitions for the rest of the test. */
    private static final Map<String, String> LONG_SESSION =
            Map.of("client.id", "billing", "session.timeout.ms", "60000");

    private Cluster cluster;

    @BeforeAll
    void startCluster() {
        cluster = Cluster.builder().topic("orders").topic("bills").start();
    }

    @AfterAll
    void closeCluster() {
        cluster.close();
    }

    @Test
    void findsEachKillThatLosesRecords() throws Exception {
        KillVerdict verdict = bills(started -> {
            Consumer<String, String> consumer = started.consumer(LONG_SESSION);
            Producer<String, String> producer = started.producer(Map.of());
            while (!started.isOver()) {
                ConsumerRecords<String, String> orders = started.poll(consumer);
                if (!orders.isEmpty()) {
                    consumer.commitSync(started.after(orders));
                    for (ConsumerRecord<String, String> order : orders) {
                        producer.send(started.processed(order)).get();
                    }
                }
            }
        });

        assertThat(verdict.findings())
                .as(verdict.report())
                .extracting(Throwable::getMessage)
                .containsExactlyInAnyOrder(
                        "killed after OFFSET_COMMIT 1: lost order-0 and order-1 in bills",
                        "killed after PRODUCE 1: lost order-1 in bills");
        assertThat(verdict.leftOut()).isEmpty();
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void commitsAfterEmptyPollsDoNotTakeTheKill(boolean inTransactions) throws Exception {
        AtomicInteger runs = new AtomicInteger();
        KillVerdict verdict = KillTest.on(cluster)
                .sameRecordsIn("bills")
                .timeLimit(Duration.ofMinutes(10))
                .verdict(application -> {
                    AtomicBoolean isIdle = new AtomicBoolean(runs.incrementAndGet() > 1);
                    bill(cluster, application, started -> {
                        Consumer<String, String> consumer = started.consumer(LONG_SESSION);
                        Producer<String, String> producer = started.producer(Map.of());
                        Producer<String, String> transactions =
                                inTransactions ? started.producer(Map.of("transactional.id", "billing")) : null;
                        if (inTransactions) {
                            transactions.initTransactions();
                        }
                        while (!started.isOver()) {
                            ConsumerRecords<String, String> orders = started.poll(consumer);
                            if (!orders.isEmpty()) {
                                if (isIdle.getAndSet(false)) {
                                    commit(
                                            consumer,
                                            transactions,
                                            Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0)));
                                }
                                commit(consumer, transactions, started.after(orders));
                                for (ConsumerRecord<String, String> order : orders) {
                                    producer.send(started.processed(order)).get();
                                }
                            }
                        }
                    });
                });

        assertThat(verdict.findings())
                .as(verdict.report())
                .extracting(Throwable::getMessage)
                .contains("killed after " + (inTransactions ? "END_TXN" : "OFFSET_COMMIT")
                        + " 1: lost order-0 and order-1 in bills");
    }

    private static void commit(
            Consumer<?, ?> consumer, Producer<?, ?> transactions, Map<TopicPartition, OffsetAndMetadata> offsets) {
        if (transactions == null) {
            consumer.commitSync(offsets);
            return;
        }
        transactions.beginTransaction();
        transactions.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
        transactions.commitTransaction();
    }

    @Test
    void acceptsApplicationThatProcessesRecordsInTransactions() throws Exception {
        KillVerdict verdict = bills(KillTestIT::copyInTransactions);

        verdict.assertHolds();
        assertThat(verdict.kills())
                .contains("killed after PRODUCE 1", "killed after TXN_OFFSET_COMMIT 1", "killed after END_TXN 1");
    }

    @Test
    void refusesTestThatDoesNotStartTheApplication() {
        assertThatThrownBy(() -> KillTest.on(cluster).verdict(application -> {}))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("has not started the application");
    }

    static void copyInTransactions(Application.Life started) {
        Consumer<String, String> consumer = started.consumer(LONG_SESSION);
        Producer<String, String> producer =
                started.producer(Map.of("client.id", "billing", "transactional.id", "billing"));
        producer.initTransactions();
        while (!started.isOver()) {
            ConsumerRecords<String, String> orders = started.poll(consumer);
            if (!orders.isEmpty()) {
                producer.beginTransaction();
                orders.forEach(order -> producer.send(started.processed(order)));
                producer.sendOffsetsToTransaction(started.after(orders), consumer.groupMetadata());
                producer.commitTransaction();
            }
        }
    }

    private KillVerdict bills(Body body) throws Exception {
        return KillTest.on(cluster)
                .sameRecordsIn("bills")
                .timeLimit(Duration.ofMinutes(10))
                .verdict(application -> bill(cluster, application, body));
    }

    /** Sends orders, starts an application, and waits until it has committed them. */
    static void bill(Cluster cluster, TestedApplication application, Body body) throws Exception {
        Producer<String, String> producer = cluster.clients().producer(String.class, String.class);
        for (int order = 0; order < ORDERS; order++) {
            producer.send(new ProducerRecord<>("orders", "order-" + order)).get();
        }
        start(application, body);
        cluster.group("billing").awaitCommitted("orders", 0, ORDERS, Duration.ofMinutes(2));
    }

    /** Starts an application that reads {@code orders} and writes {@code bills}. */
    static void start(TestedApplication application, Body body) {
        application.startPipeline(instance -> new Application(
                new Pipeline.Instance(
                        instance.number(),
                        instance.bootstrapServers(),
                        "orders",
                        "bills",
                        "billing",
                        instance.clientConfig()),
                body));
    }
}
