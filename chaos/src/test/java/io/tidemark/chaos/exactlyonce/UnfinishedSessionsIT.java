package io.tidemark.chaos.exactlyonce;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.chaos.Conclusion;
import io.tidemark.chaos.exactlyonce.Application.Body;
import io.tidemark.requests.RequestFault;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the group memberships and transactions of killed instances are ended without waiting for timeouts. */
@Timeout(300)
class UnfinishedSessionsIT {
    /** Shorter than the session and transaction timeouts. */
    private static final Duration PATIENCE = Duration.ofSeconds(40);

    private static final String LONG_SESSION_MS = "60000";

    @Test
    void coordinatorsGiveUpKilledInstancesBeforeTheirTimeouts() throws Exception {
        try (Cluster cluster = Cluster.builder()
                .topic("orders", topic -> topic.partitions(2))
                .topic("bills")
                .start()) {
            ExactlyOnceVerdict verdict = billing(cluster)
                    .records(30)
                    .kills(2)
                    .pipeline(1, instance -> new Application(instance, newTransactionalIdInEachLife()))
                    .verdict();

            assertThat(verdict.conclusion()).as(verdict.report()).isEqualTo(Conclusion.HOLDS);
            assertThat(Duration.between(Instant.now(), cluster.clock().now()))
                    .as("time by which the clock was advanced to time a transaction out")
                    .isLessThan(Duration.ofMinutes(1));
        }
    }

    @ParameterizedTest(name = "transaction.version {0}")
    @ValueSource(ints = {1, 2})
    void aBatchThatIsVerifiedAfterTheKillIsNotCommittedByTheNextInstance(int transactionVersion) throws Exception {
        try (Cluster cluster = Cluster.builder()
                .feature("transaction.version", transactionVersion)
                .config("group.min.session.timeout.ms", "1000")
                .topic("orders")
                .topic("bills")
                .start()) {
            ExactlyOnceVerdict verdict = billing(cluster)
                    .records(10)
                    .kills(0)
                    .seed(1)
                    .withoutAbortedInput()
                    .pipeline(1, instance -> new Application(instance, RightPipelines.plainTransactionalLoop()))
                    .during(UnfinishedSessionsIT::killDuringVerification)
                    .verdict();

            assertThat(verdict.findings()).as(verdict.report()).isEmpty();
            assertThat(cluster.partition("bills", 0).lastStableOffset())
                    .isEqualTo(cluster.partition("bills", 0).highWatermark());
        }
    }

    private static void killDuringVerification(ExactlyOnceRun run) {
        Cluster cluster = run.cluster();
        run.send(1).awaitOutputs(1);
        assertThat(cluster.transaction("billing-0")).eventually().hasState("CompleteCommit");
        RequestFault verification = cluster.requests()
                .on(ApiKey.ADD_PARTITIONS_TO_TXN)
                .fromNodes(1)
                .transactionalId("billing-0")
                .once()
                .holdAnswer();
        run.send(1);
        verification.awaitTriggered(PATIENCE);
        assertThat(cluster.transaction("billing-0")).eventually().hasState("Ongoing");

        run.kill(0);
        assertThat(cluster.transaction("billing-0")).eventually().hasState("CompleteAbort");
        verification.release();
        run.start(0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void failedScriptLeavesNoMemberForTheNextTest(boolean isCoordinatorDown) {
        try (Cluster cluster = Cluster.builder().topic("orders").topic("bills").start()) {
            ExactlyOnce test = billing(cluster)
                    .pipeline(1, instance -> new Application(instance, newTransactionalIdInEachLife()))
                    .during(run -> {
                        run.send(30).awaitOutputs(1);
                        if (isCoordinatorDown) {
                            run.killBroker(1);
                        }
                        throw new IllegalStateException("the script fails");
                    });

            assertThatThrownBy(test::verdict).hasMessage("the script fails");

            assertThat(cluster.group("billing").snapshot().members()).isEmpty();
        }
    }

    private static ExactlyOnce billing(Cluster cluster) {
        return ExactlyOnce.on(cluster)
                .from("orders")
                .to("bills")
                .group("billing")
                .patience(PATIENCE);
    }

    /**
     * Uses a new transactional id after each start, so that a restart does not fence the killed instance's transaction.
     */
    private static Body newTransactionalIdInEachLife() {
        return started -> {
            Consumer<String, String> consumer = started.consumer(Map.of("session.timeout.ms", LONG_SESSION_MS));
            Producer<String, String> producer = started.transactional("billing-" + UUID.randomUUID());
            WrongPipelines.copy(started, consumer, producer, records -> {});
        };
    }
}
