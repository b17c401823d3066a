package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that {@link KillTest} does not blame a correct application for what its test does. */
@Tag("slow")
@Timeout(240)
@Execution(ExecutionMode.CONCURRENT)
class KillFindingsIT {
    private final Cluster cluster =
            Cluster.builder().topic("orders").topic("bills").start();
    private final AtomicInteger runs = new AtomicInteger();

    @AfterEach
    void closeCluster() {
        cluster.close();
    }

    @Test
    void ignoresThatAKilledApplicationFailsToClose() throws Exception {
        KillVerdict verdict = KillTest.on(cluster).verdict(this::writeOneBill);

        assertThat(verdict.assertHolds().kills()).hasSize(2);
    }

    @Test
    void ignoresTheGroupOfTheTestAndTheNamesAndPartitionsOfARun() throws Exception {
        KillVerdict verdict = KillTest.on(cluster).sameRecordsIn("bills").verdict(application -> {
            int run = runs.getAndIncrement();
            cluster.createTopic("input", topic -> topic.partitions(2));
            cluster.clients()
                    .producer(String.class, String.class)
                    .send(new ProducerRecord<>("input", run % 2, "key", "order-0"));
            application.startPipeline(instance -> new Application(
                    new Pipeline.Instance(
                            0,
                            instance.bootstrapServers(),
                            "input",
                            "bills",
                            "billing-" + run,
                            instance.clientConfig()),
                    KillTestIT::copyInTransactions));
            try (Consumer<String, String> bills = cluster.clients()
                    .consumer(String.class, String.class, Map.of("isolation.level", "read_committed"))) {
                bills.subscribe(List.of("bills"));
                await("the bill")
                        .pollInSameThread()
                        .forever()
                        .until(() -> !bills.poll(Duration.ofMillis(50)).isEmpty());
                bills.commitSync();
            }
        });

        assertThat(verdict.assertHolds().kills()).contains("killed after END_TXN 1");
    }

    @ParameterizedTest
    @CsvSource({"bils, orders, Did you mean [bills]?", "invoices, letters, The topics are"})
    void refusesToCompareATopicThatDoesNotExist(String missing, String other, String hint) {
        KillTest test = KillTest.on(cluster).sameRecordsIn(missing, other);

        assertThatThrownBy(() -> test.verdict(this::writeOneBill)).hasMessageContainingAll("[" + missing + "]", hint);
    }

    @Test
    void comparesATopicThatOnlyAFailureWouldCreate() throws Exception {
        KillVerdict verdict =
                KillTest.on(cluster).sameRecordsIn("orders", "letters").verdict(this::writeOneBill);

        assertThat(verdict.assertHolds().kills()).isNotEmpty();
    }

    private void writeOneBill(TestedApplication application) {
        application.start(servers -> {
            Producer<String, String> bills = cluster.clients()
                    .producer(
                            String.class,
                            String.class,
                            Map.of("bootstrap.servers", servers, "enable.idempotence", "false"));
            Future<?> sent = bills.send(new ProducerRecord<>("bills", "order-0"));
            return () -> {
                bills.close();
                sent.get();
            };
        });
    }

    @Test
    void keepsTheMessageOfAnUnrelatedFailure() throws Exception {
        KillVerdict verdict = KillTest.on(cluster).sameRecordsIn("bills").verdict(application -> {
            AtomicInteger starts = new AtomicInteger();
            cluster.clients().producer(String.class, String.class).send(new ProducerRecord<>("orders", "order-0"));
            KillTestIT.start(application, started -> {
                if (starts.incrementAndGet() == 1) {
                    KillTestIT.copyInTransactions(started);
                }
                await("the end").forever().until(started::isOver);
            });
            await("the bill or a restart")
                    .forever()
                    .until(() -> starts.get() > 1
                            || !cluster.topic("bills").readCommittedRecords().isEmpty());
            assertThat(starts.get()).as("the health check").isOne();
        });

        assertThat(verdict.findings())
                .isNotEmpty()
                .allSatisfy(finding -> assertThat(finding)
                        .hasMessageContaining("the health check")
                        .hasMessageNotContaining("lost"));
    }
}
