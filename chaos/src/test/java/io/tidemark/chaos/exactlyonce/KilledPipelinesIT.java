package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.Application.Body;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that {@link KillTest} has the same findings in each repetition, for pipelines with which {@link ExactlyOnce} is
 * tested too. Only those are here that pass a test without a kill. {@code -Dio.tidemark.kill.repetitions} sets how often.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Timeout(1200)
class KilledPipelinesIT {
    private static final int REPETITIONS = Integer.getInteger("io.tidemark.kill.repetitions", 1);
    private static final String ORDER = "order-0";

    private List<Cluster> clusters;

    @BeforeAll
    void startClusters() {
        clusters = Stream.generate(KilledPipelinesIT::newCluster).limit(2).toList();
    }

    private static Cluster newCluster() {
        return Cluster.builder()
                .topic("orders")
                .topic("bills")
                .config("group.min.session.timeout.ms", "500")
                .start();
    }

    @AfterAll
    void closeClusters() {
        clusters.forEach(Cluster::close);
    }

    @Test
    void writesOutsideOfTheTransactionAreRepeated() throws Exception {
        assertFindings(
                WrongPipelines.writesOutsideOfTheTransaction(),
                "killed after PRODUCE 1: repeated order-0 in bills",
                "killed after TXN_OFFSET_COMMIT 1: repeated order-0 in bills");
    }

    @Test
    void loopWithoutTransactionsRepeats() throws Exception {
        assertFindings(
                RightPipelines.carefulLoopThatNobodyKills(), "killed after PRODUCE 1: repeated order-0 in bills");
    }

    private void assertFindings(Body body, String... findings) throws Exception {
        for (int i = 0; i < REPETITIONS; i++) {
            KillVerdict verdict = KillTest.onEach(clusters)
                    .sameRecordsIn("bills")
                    .timeLimit(Duration.ofMinutes(10))
                    .verdict(application -> bill(application, body));

            assertThat(verdict.findings())
                    .as(verdict.report())
                    .extracting(Throwable::getMessage)
                    .containsExactlyInAnyOrder(findings);
        }
    }

    private static void bill(TestedApplication application, Body body) throws Exception {
        Cluster cluster = application.cluster();
        Producer<String, String> producer = cluster.clients().producer(String.class, String.class);
        producer.send(new ProducerRecord<>("orders", ORDER)).get();
        KillTestIT.start(application, body);
        cluster.group("billing").awaitCommitted("orders", 0, 1, Duration.ofMinutes(2));
    }
}
